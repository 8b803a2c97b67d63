// Commands that worked, but didn't do what the step needs.

import { closest } from "../../../workspace/editor/assist/spelling.ts";
import { t } from "../../../words.js";
import { type Command, appOf, kindOf, parse, parseLine } from "./command.ts";
import { differingFlag, subjectOf } from "./completion.ts";
import { type Failure, tryThis } from "./rule.ts";
import { type Feedback, changesOf, codeWords, lastPart, listedObjects, namespacesOf, typedText, wordsOf } from "./situation.ts";
import { differs, wrongField, wrongTag } from "./values.ts";

/** By then, a change that was right has usually completed the step. */
export const SETTLE_MS = 1_200;
const UNFINISHED_MS = 3_000;
const ROLLOUT_MS = 12_000;
const FAULTS = /^(power-off|shut-down|reboot|cut|kill-container|kill-process|remove-vm)$/;
const REPAIRS = /^(power-on|heal|start-process)$/;

const mentions = (text: string, name: string) => wordsOf(text).some((word) => word === name || word.split(/[/:.]/).includes(name));
const actionOf = ({ program, verb }: Command) => verb || program;

/** Return the names of the existing things that a command changed. */
function targetsOf(done: Failure): string[] {
  if (FAULTS.test(done.program) || (done.program === "docker" && /^(rm|stop|kill|restart)$/.test(done.verb))) return done.args.slice(0, 1).map(lastPart);
  return changesOf(done).filter(({ verb }) => !["created", "evicted"].includes(verb)).map(({ name }) => name);
}

export const isChange = (done: Failure): boolean => changesOf(done).length > 0
  || (!done.hasFailed && (targetsOf(done).length > 0 || REPAIRS.test(done.program) || (done.program === "docker" && /^(run|build|tag|push)$/.test(done.verb))));

/** Return whether the learner is taking back one of their own changes. */
export function isCleanup(done: Failure, earlier: Failure[]): boolean {
  const isOwn = earlier.some((each) => changesOf(each).some(({ name }) => targetsOf(done).includes(name)) || targetsOf(done).includes(each.flags.name));
  return REPAIRS.test(done.program) || (isOwn && /^(delete|rm|stop|rollout undo|uncordon)$/.test(done.verb));
}

export function noEffect({ stdout, file, ...done }: Failure): Feedback | undefined {
  const [report] = stdout.match(/^\S+\/\S+ (unchanged|.*\(no change\)|already \w+|not labeled|skipped rollback|.*dry run\))/m) ?? [];
  if (!report || changesOf({ ...done, stdout }).length) return undefined;
  return {
    symptom: t("That worked, but it changed nothing: `{report}`", { report }),
    cause: file && report.endsWith("unchanged") ? t("The cluster already matches this file. Edit the file, and then apply it.") : undefined,
  };
}

export function wrongObject(done: Failure): Feedback | undefined {
  const { about, text, table, mode } = done;
  const machines = Object.keys(table("machine"));
  const isStray = (name: string) => ![name, appOf(name), name.replace(/-\w+$/, "")].some((each) => !(machines.includes(name) && each !== name) && (about.includes(each) || mentions(text, each)))
    // Unless a task names a machine, any of them may be the right one.
    && (!machines.includes(name) || (mode === "task" && machines.some((each) => mentions(text, each))));
  const name = about.length ? targetsOf(done).find(isStray) : undefined;
  if (!name) return undefined;
  return { symptom: mode === "challenge" ? t("You changed `{name}`. You can reach the goals without that.", { name }) : t("You changed `{name}`, but this step isn’t about it.", { name }) };
}

function wrongNamespace(done: Failure): Feedback | undefined {
  const { name } = changesOf(done).find(({ verb }) => ["created", "exposed"].includes(verb)) ?? {};
  const places = listedObjects(done).filter((each) => each.name === name).map(({ ns }) => ns);
  const named = namespacesOf(done).filter((ns) => codeWords(done.text).includes(ns));
  // Instructions rarely name the default namespace, so it's only wrong if the solutions choose one.
  const isDefaultRight = places[0] === "default" && !done.about.some((word) => word === "n" || word === "namespace");
  if (!name || places.length !== 1 || named.length !== 1 || isDefaultRight || [...named, "<none>", ...done.about].includes(places[0])) return undefined;
  return {
    symptom: t("`{name}` was created in the `{ns}` namespace, but the instructions name `{wanted}`.", { name, ns: places[0], wanted: named[0] }),
    cause: tryThis(done.file ? `namespace: ${named[0]}` : `-n ${named[0]}`),
  };
}

/** Find a word that is almost one from the instructions. Numbers and versions can differ on purpose. */
function miscopied(done: Failure): Feedback | undefined {
  const used = done.file ? [] : wordsOf(done.line);
  const missing = codeWords(done.text).filter((word) => !used.includes(word));
  // The cluster has accepted the fields and the flags, so only values can be wrong.
  for (const word of wordsOf(typedText(done).replace(/\w+"?:(?=[\s"{[]|$)|\s--?[\w-]+/g, " "))) {
    const isKnown = word.length < 3 || /\d/.test(word) || done.about.includes(word) || mentions(done.text, word) || kindOf(word) === done.kind || done.verb.includes(word);
    const wanted = !isKnown && closest(word, missing);
    if (wanted && kindOf(wanted) !== kindOf(word)) return differs(word, wanted);
  }
  return undefined;
}

/** Compare a command with the solutions that use the same verb. Only values that the instructions give are revealed. */
function wrongValue(done: Failure): Feedback | undefined {
  const alike = done.solutions.flatMap(parseLine).filter((each) => each.program === done.program && each.verb === done.verb && each.kind === done.kind);
  if (!alike.length || done.file) return undefined;
  for (const [flag, wanted] of Object.entries(alike[0].flags)) {
    const typed = done.flags[flag];
    if (!wanted || alike.some(({ flags }) => flags[flag] === typed) || !wanted.split(/[:=]/).every((part) => done.text.includes(part))) continue;
    return typed ? differs(typed, wanted) : missingFlag(flag, wanted);
  }
  const at = alike[0].args.findIndex((wanted, i) => done.args[i] && codeWords(done.text).includes(wanted) && alike.every(({ args }) => args[i] !== done.args[i]));
  return at < 0 ? undefined : differs(done.args[at], alike[0].args[at]);
}

const missingFlag = (flag: string, value: string): Feedback => ({
  symptom: flag === "context" ? t("The command doesn’t say which server to run on.")
    : t("The command ran without the `{flag}` option, which matters here.", { flag }),
  cause: tryThis(flag === "context" ? `docker -c ${value} …` : `${flag.length > 1 ? "--" : "-"}${flag} ${value}`.trim()),
});

function wrongAction(done: Failure): Feedback | undefined {
  const action = actionOf(done);
  if (done.mode !== "task" || !done.about.length || done.solutions.some((line) => actionOf(parse(line)) === action)) return undefined;
  const effect = {
    "kill-container": !done.table("container")[done.args[0]] && t("Killing a container leaves its pod in place."),
    "delete": done.kind === "pod" ? t("Deleting a pod removes the whole pod, and changes no settings.") : t("You deleted the whole {kind}.", { kind: changesOf(done)[0]?.kind }),
    "scale": !done.about.includes("replicas") && t("Scaling only changes the number of pods."),
    "rollout restart": t("A restart replaces the pods from the same template."),
    "cordon": t("Cordoning keeps new pods off a node, but its pods keep running."),
    "drain": t("Draining evicts a node’s pods, but the machine stays on."),
    "cut": t("Cutting the network leaves the machine running."),
    "power-off": t("Powering off a machine stops everything on it."),
  }[action];
  return effect ? { symptom: `${effect} ${t("Compare that with what this step asks for.")}` } : undefined;
}

/** A challenge allows any method, so this only points out what is now missing. */
export function damage(done: Failure): Feedback | undefined {
  const { mode, about, program, verb, table } = done;
  const [name] = targetsOf(done);
  if (mode !== "challenge" || !name) return undefined;
  const isPod = changesOf(done)[0]?.kind === "pod";
  const say = (symptom: string) => ({ symptom, offersUndo: true, delayMs: SETTLE_MS });
  if (program !== "kubectl" && table("machine")[name]?.power === "off") return say(t("`{name}` is off. The test starts from your lab as it is now, so power it on before you test.", { name }));
  if (program === "remove-vm" && !about.includes(name)) return say(t("You removed `{name}`, and the app in it stopped too. Check which app needs its VM.", { name }));
  if (done.flags.replicas === "0") return say(t("With 0 replicas, `{name}` has no pods to serve requests.", { name }));
  if (verb === "delete" && changesOf(done)[0]?.kind === "persistentvolumeclaim" && !about.includes(name)) return say(t("You deleted the claim `{name}`. That can delete its data too.", { name }));
  if (verb !== "delete" || about.includes("delete")) return undefined;
  return say(isPod && appOf(name) !== name ? t("Deleting a pod removes the whole pod, and changes no settings.") : t("You deleted `{name}`. If the goals need it, undo that or create it again.", { name }));
}

/** Looking around is welcome, but a beginner may expect it to complete the task. */
export function onlyLooked(done: Failure): Feedback | undefined {
  const { mode, program, verb, flags, text, solutions } = done;
  const isPartOfTask = done.isOffered || mentions(text, actionOf(done)) || solutions.some((line) => actionOf(parse(line)) === actionOf(done));
  if (mode !== "task" || isPartOfTask || flags.as || "help" in flags || !/^(get|describe|logs|top|ps|images|ls|version)$/.test(actionOf(done))) return undefined;
  return { symptom: t("`{command}` only shows information. When you’ve looked around, make the change that this step asks for.", { command: `${program} ${verb}`.trim() }), delayMs: SETTLE_MS };
}

export function wrongChange(done: Failure): Feedback | undefined {
  const found = wrongObject(done) ?? wrongNamespace(done) ?? wrongValue(done) ?? wrongTag(done) ?? wrongField(done) ?? miscopied(done) ?? wrongAction(done);
  return found && { ...found, offersUndo: true, delayMs: SETTLE_MS };
}

/** Acknowledge a change that broke nothing, but hasn't reached the goal. Pods that are starting get more time. */
export function unfinished(done: Failure): Feedback | undefined {
  const isBusy = Object.values(done.table("workload")).some(({ wanted, ready, updated }) => ready !== wanted || updated < wanted);
  const isUnderWay = isBusy && !done.file && done.solutions.flatMap(parseLine).some((each) => actionOf(each) === actionOf(done) && !differingFlag(done, each));
  if (done.mode !== "task" || isUnderWay) return undefined;
  const change = done.file?.written.length ? done.file.written.slice(0, 4).map((line) => line.trim()).join("`, `") : done.line.split("\n")[0];
  return { symptom: t("Your change worked (`{change}`), but the goal isn’t met yet.", { change }), offersUndo: !isBusy, delayMs: isBusy ? ROLLOUT_MS : UNFINISHED_MS };
}

/** Say how a command differs from the one whose output a task needs. */
export function wrongOutput(done: Failure, wanted: Command): Feedback | undefined {
  if (/^(help|clear)$/.test(done.program) || "help" in done.flags) return undefined;
  const notShown = (typed: string, needed: string) => ({
    symptom: t("`{typed}` doesn’t show what this step asks for.", { typed }),
    cause: t("This step needs `{needed}`.", { needed }),
  });
  if (done.program !== wanted.program || done.verb !== wanted.verb) return notShown(`${done.program} ${done.verb}`.trim(), `${wanted.program} ${wanted.verb}`.trim());
  if (done.kind !== wanted.kind && !/^(logs|exec)$/.test(done.verb)) return notShown(`${done.verb} ${done.kind}`, `${wanted.verb} ${wanted.kind}`);
  if (subjectOf(done) && subjectOf(wanted) && subjectOf(done) !== subjectOf(wanted)) return notShown(`${actionOf(done)} ${subjectOf(done)}`, subjectOf(wanted));
  const flag = differingFlag(done, wanted);
  if (flag && flag in wanted.flags) return flag in done.flags ? notShown(`--${flag} ${done.flags[flag]}`, wanted.flags[flag]) : missingFlag(flag, wanted.flags[flag]);
  if (done.inner !== wanted.inner) return notShown(done.inner, wanted.inner);
  return wanted.kind === "pod" && done.args[0] && wanted.args[0] && done.args[0] !== wanted.args[0] ? notShown(done.args[0], wanted.args[0]) : undefined;
}
