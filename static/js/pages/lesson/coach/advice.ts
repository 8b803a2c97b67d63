// Chooses the feedback on what a learner has done so far in a step.

import { because, t } from "../../../words.js";
import { type Result, parse } from "./command.ts";
import { SETTLE_MS, damage, isChange, isCleanup, noEffect, onlyLooked, unfinished, wrongChange, wrongObject, wrongOutput } from "./detours.ts";
import { DOCKER_ERRORS } from "./docker-errors.ts";
import { KUBECTL_ERRORS, NOT_FOUND, UNKNOWN_FIELD, apiServerDown, explainCommand } from "./kubectl-errors.ts";
import { type Failure, lookAt } from "./rule.ts";
import { type Attempt, type Feedback, type Row, type Situation, changesOf, lastPart, typedText, wordsOf } from "./situation.ts";
import { TERMINAL_ERRORS } from "./terminal-errors.ts";
import { wrongUnit } from "./values.ts";

/** These go away by themselves, or only repeat what the learner did on purpose. */
const EXPECTED_PROBLEMS = /^problem-(endpoints-|create-retry|exit-killed|node)/;
const ERROR_MAX = 200;

/** Return a read-only command that lists the names which the learner could have meant, or "". */
export function lookupFor(result: Result): string {
  const { stderr, line } = result;
  const { program, verb, kind } = parse(line);
  if (/unknown (shorthand )?flag/.test(stderr) && /^[a-z -]+$/.test(verb)) return `${program} ${verb} ${verb === "create" ? kind.replace(/\W/g, "") : ""} --help`;
  if (/a resource type|no (matches for )?kind/.test(stderr)) return "kubectl api-resources";
  const field = stderr.match(UNKNOWN_FIELD);
  if (field) return explainCommand(field[1], field[2]);
  const created = changesOf(result).find((each) => ["created", "exposed"].includes(each.verb));
  const listed = stderr.match(NOT_FOUND)?.[1] ?? (stderr.startsWith("No resources") ? kind.replace(/\W/g, "") : created?.kind);
  return listed ? `kubectl get ${listed} -A --no-headers -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name` : "";
}

/** `known` has the problems that were there before the learner's first change. */
export function advise(attempts: Attempt[], situation: Situation, known: Record<string, Row>): Feedback | undefined {
  const all = attempts.map((attempt) => ({ ...situation, ...parse(attempt.line), ...attempt }));
  const last = all.at(-1);
  if (!last) return undefined;
  const outage = apiServerDown(last);
  const error = !outage && !last.isOffered && explainError(last);
  if (error) return { ...error, isError: true };
  const immediate = outage ?? (last.isOffered ? undefined : noEffect(last));
  if (immediate) return immediate;
  if (situation.isLooking) return (isChange(last) ? wrongChange(last) : undefined) ?? wrongOutput(last, parse(situation.solutions[0]));
  // Feedback on a change stays while the learner investigates it.
  const changes = all.filter(isChange);
  const change = changes.at(-1);
  if (!change) return onlyLooked(last);
  const problem = newProblem(changes, situation, known);
  if ((!change.file && situation.solutions.includes(change.line)) || isCleanup(change, changes.slice(0, -1))) return problem;
  const unit = wrongUnit(change);
  if (unit) return { ...unit, offersUndo: true, delayMs: SETTLE_MS };
  if (situation.mode === "experiment") return problem;
  if (change.isOffered) {
    const stray = situation.mode === "task" && wrongObject(change);
    return stray ? { ...stray, offersUndo: true, delayMs: SETTLE_MS } : damage(change) ?? problem ?? unfinished(change);
  }
  const wrong = damage(change) ?? wrongChange(change);
  return (problem?.cause && change.file ? problem : wrong) ?? problem ?? unfinished(change);
}

function explainError(failure: Failure): Feedback | undefined {
  const { line, file, program, stdout, hasFailed, flags } = failure;
  const stderr = stdout.startsWith("No resources found") ? stdout : failure.stderr;
  if (stderr && /^[^#\n]*___/m.test(file?.text ?? line)) return { symptom: t("There’s still a gap, `___`. Replace it with your own value.") };
  // A container's log may contain any error, and none of them is the learner's.
  if (!hasFailed && !/^(No resources|Warning: unknown field|error)/im.test(stderr)) return undefined;
  if (/ [—–]\w/.test(line)) return { symptom: t("Your keyboard turned two hyphens into a dash. A flag starts with `--`.") };
  const typed = typedText(failure).replace(/#.*/g, "");
  if (/[“”‘’]/.test(typed)) return { symptom: t("Your keyboard typed curly quotes. Use straight quotes instead.") };
  const word = typed.match(/[\w-]*[ㄱ-힣]+/g)?.find((each) => stderr.includes(each));
  if (word) return { symptom: `${t("`{word}` has Korean letters.", { word })} ${t("Switch your keyboard to English.")}` };
  const unit = /quantit|must be less|exceeded quota/.test(stderr) && wrongUnit(failure);
  if (unit) return unit;
  const rules = program === "docker" ? [...DOCKER_ERRORS, ...TERMINAL_ERRORS] : [...TERMINAL_ERRORS, ...KUBECTL_ERRORS];
  for (const [pattern, explain] of rules) {
    const found = stderr.match(pattern);
    const feedback = found && explain(failure, ...found.slice(1));
    if (feedback) return feedback;
  }
  // Trying out what another user may do is a test, and its refusal is the result.
  const error = !flags.as && (stderr.match(/^(?:docker: )?error(?: from server| response from daemon)?:? *(.+)/im)?.[1]
    ?? (!failure.inner && program !== "curl" && !stderr.startsWith("No resources") && stderr.trim().split("\n")[0]));
  return error ? { symptom: t("The command failed: `{error}`", { error: error.replaceAll("`", "").slice(0, ERROR_MAX) }) } : undefined;
}

const valuesOf = ({ reason }: Row) => wordsOf(Object.values(reason.params).join(" "));
const areRelated = (a: Row, b: Row) => a.object.key === b.object.key || (a.app && a.app === b.app) || (a.service && a.service === b.service);

/** Report a problem that the learner caused. One that their fix only uncovered is still theirs to diagnose. */
function newProblem(changes: Attempt[], { table }: Situation, known: Record<string, Row>): Feedback | undefined {
  const touched = changes.flatMap(changesOf).map(({ name }) => name);
  const typed = changes.flatMap((each) => wordsOf(typedText(each))).filter((word) => !touched.includes(word));
  const isAddingNode = Object.values(table("scaling")).some(({ stage }) => stage === "upcoming");
  const found = Object.entries(table("problem")).flatMap(([id, problem]) => {
    const earlier = Object.values(known).filter((each) => areRelated(each, problem));
    const hasTypedValue = valuesOf(problem).some((word) => typed.includes(word) && !earlier.flatMap(valuesOf).includes(word));
    const isOld = id in known || earlier.some(({ reason }) => reason.key === problem.reason.key);
    const waitsForNode = isAddingNode && because(problem.symptom).includes("Pending");
    if (waitsForNode || EXPECTED_PROBLEMS.test(problem.reason.key) || (isOld && !hasTypedValue)) return [];
    const names = [...[problem.object.key, problem.app, problem.service].map(lastPart), ...valuesOf(problem)];
    const isOwn = hasTypedValue || (!earlier.length && names.some((name) => touched.includes(name)));
    const object = `${problem.object.kind} \`${lastPart(problem.object.key)}\``;
    return {
      symptom: t("{object} now has a problem: {symptom}.", { object, symptom: because(problem.symptom) }),
      look: lookAt(problem.command), cause: isOwn ? because(problem.reason) : undefined, offersUndo: isOwn, delayMs: SETTLE_MS,
    };
  });
  return found.find(({ cause }) => cause) ?? found[0];
}
