// Decides whether a command completes a task that has no goal in the cluster.

import { type Command, type Result, appOf, parse, parseLine } from "./command.ts";

/** The command was never understood, so its error can't be the one that a step wants to show. */
const USAGE_ERROR =
  /command not found|unknown (command|(shorthand )?flag)|is unknown|unable to (match|parse)|doesn't have a resource type|--help|-h' for help/;
const NOT_FOUND = /not found|No such/;
/** An echo and the filters that it's piped to, up to the next command. */
const ECHO = /(?:^|\|\||&&|;)\s*(?:echo|printf)\b(?:\\.|"(?:\\.|[^"\\])*"|'[^']*'|(?!;|&&|\|\|).)*/gs;
/** These flags change what a command is about, so adding one makes it a different command. */
const SCOPE_FLAGS = ["namespace", "as", "context", "previous", "header", "insecure", "dry-run", "help", "h"];
const COSMETIC_FLAGS = ["s", "S", "i", "t", "rm", "tail"];

export interface TerminalTask {
  /** The author's command. */
  model: string;
  /** The other commands that the step offers. */
  offered: string[];
  prints: string;
}

/** Return what a line's output is piped to. */
const filtersOf = (line: string) =>
  line
    .split("|")
    .slice(1)
    .join("|")
    .replace(/--decode|-D/, "-d")
    .replace(/\s/g, "");

export function completes(result: Result, { model, offered, prints }: TerminalTask): boolean {
  const { line, stdout, stderr } = result;
  if (!prints && [model, ...offered].includes(line)) return true;
  if (line !== model && USAGE_ERROR.test(stderr)) return false;
  const [typed, wanted] = [parseLine(line), parseLine(model)];
  const isSame = wanted.every((each) => typed.some((command) => isEquivalent(command, each, NOT_FOUND.test(stderr))));
  // The author's command may be meant to fail, but then the error mustn't come from something that the learner added.
  const addsFlag = Object.keys(parse(line).flags).some(
    (name) => !(name in parse(model).flags) && !COSMETIC_FLAGS.includes(name),
  );
  const isOwnError = result.hasFailed && (line.includes("|") || (addsFlag && /error/i.test(stderr)));
  if (!prints)
    return isSame && !isOwnError && (parse(model).program !== "echo" || filtersOf(line) === filtersOf(model));
  const matches = (text: string) => [...text.matchAll(new RegExp(prints, "gm"))].map(([found]) => found);
  // The administrator can print anything, which proves nothing about another user.
  const user = parse(model).flags.as;
  if (user && !typed.some(({ flags }) => flags.as === user)) return false;
  if (isSame) return matches(stdout + stderr).length > 0;
  // Words don't count if the learner echoed them, or if an error only repeats the command.
  const isNewIn = (text?: string) => (found: string) => !text?.includes(found.trim());
  return (
    matches(stdout).some(isNewIn(line.match(ECHO)?.join())) ||
    (!NOT_FOUND.test(stderr) && matches(stderr).some(isNewIn(line)))
  );
}

/** Return the first flag whose value makes a command differ from the wanted one. */
export function differingFlag(typed: Command, wanted: Command): string | undefined {
  const needed = Object.keys(wanted.flags).filter((name) => !COSMETIC_FLAGS.includes(name) && name !== "selector");
  const value = ({ flags }: Command, name: string) => flags[name]?.replace(/^json$/, "yaml").replace(/^\.\/|\s/g, "");
  return [...SCOPE_FLAGS, ...needed].find((name) => value(typed, name) !== value(wanted, name));
}

/** Return what a command names. `deploy/pay`, `-l app=pay` and one of pay's pods all count as "pay". */
export function subjectOf({ args, flags, kind }: Command): string {
  const names = flags.selector ? [flags.selector.replace(/^.*=/, ""), ...args] : args;
  const withoutSuffix = (name: string) => (kind === "pod" ? appOf(name) : name);
  return names.map((name) => withoutSuffix(name).replace(/^http:\/\/|^\.\/|\/$/g, "")).join(" ");
}

function isEquivalent(typed: Command, wanted: Command, isStrict: boolean): boolean {
  if (typed.program !== wanted.program || typed.verb !== wanted.verb || differingFlag(typed, wanted)) return false;
  if (wanted.inner && !isEquivalent(parse(typed.inner), parse(wanted.inner), isStrict)) return false;
  // If the author names one pod, another pod of the same app may show something else.
  if (isStrict || (wanted.kind === "pod" && wanted.args.length))
    return typed.kind === wanted.kind && typed.args.join() === wanted.args.join();
  const listsAll = typed.verb === "get" && !subjectOf(typed);
  return (
    (typed.kind === wanted.kind || /^(logs|exec)$/.test(typed.verb)) &&
    (listsAll || subjectOf(typed) === subjectOf(wanted))
  );
}
