// Errors of Docker commands.

import { t } from "../../../words.js";
import { parse } from "./command.ts";
import { misplacedFlag } from "./comparison.ts";
import { type Failure, type Rule, helpFor, lookAt, misspelled, tryThis } from "./rule.ts";
import { type Feedback, codeWords } from "./situation.ts";

const imageNames = ({ table }: Failure): string[] => Object.values(table("image")).flatMap((each) => each.names);
const onSameServer = ({ flags }: Failure, command: string) =>
  `docker ${flags.context ? `-c ${flags.context} ` : ""}${command}`;
const lookWith = (failure: Failure, command: string) => lookAt(onSameServer(failure, command));
const lacksRegistry = (image: string) => !/^[^/]+\.[^/]+\//.test(image);
const registryCause = (image: string) =>
  t(
    "`{image}` names no registry, so Docker tried Docker Hub. Start the name with the registry, as in `shop.local/{image}`.",
    { image },
  );

function notPulled(failure: Failure): Feedback {
  const image = failure.stderr.match(/Unable to find image '(.*?)'/)?.[1] ?? failure.args[0];
  const symptom = t("Docker couldn’t download the image `{image}`.", { image });
  const known = [...imageNames(failure), ...codeWords(failure.text).filter((word) => word.includes("/"))];
  const look = t("Check each part of the name: `registry/repository:tag`.");
  const short = image.replace(/:latest$/, "");
  if (lacksRegistry(image) && known.some((each) => each === image || each.includes(`/${short}`)))
    return { symptom: registryCause(short) };
  if (imageNames(failure).includes(image))
    return { symptom, cause: t("The image isn’t in the registry yet. Push it first.") };
  return misspelled(symptom, short, known, look);
}

function noContainer(failure: Failure, name: string): Feedback {
  const all = Object.values(failure.table("container"));
  const server = all.find((each) => each.name === name)?.server;
  if (!server)
    return misspelled(
      t("There’s no container named `{name}`.", { name }),
      name,
      all.map((each) => each.name),
      lookWith(failure, "ps -a"),
    );
  return {
    symptom: t("`{name}` is on `{server}`, but that command ran on another machine. Use `-c {server}` to reach it.", {
      name,
      server,
    }),
    cause: tryThis(`docker -c ${server} ${failure.verb} …`),
    isComplete: true,
  };
}

/** The old container only has to go if the task needs its name, or if the new one is another version of its app. */
function nameInUse(failure: Failure, name: string): Feedback {
  const {
    solutions,
    table,
    args: [image = ""],
  } = failure;
  const isUpdate =
    Object.values(table("container")).some(
      (each) => each.name === name && each.image !== image && each.image.split(":")[0] === image.split(":")[0],
    ) && image.includes(":");
  const replaces = isUpdate || solutions.some((line) => parse(line).flags.name === name);
  return {
    symptom: replaces
      ? t("This server already has a container named `{name}`. To replace it, remove it first with `{command}`.", {
          name,
          command: onSameServer(failure, `rm -f ${name}`),
        })
      : t("This server already has a container named `{name}`. To add another, give it a different `--name`.", {
          name,
        }),
    look: lookWith(failure, "ps -a"),
    cause: t("Even a stopped container keeps its name. Remove it with `docker rm`, or choose another name."),
  };
}

/** Docker accepts this, and the container may even start. */
export function flagAfterImage(done: Failure): Feedback | undefined {
  const flag =
    done.program === "docker" &&
    done.verb === "run" &&
    done.inner.match(/^(-[cdemvp]|--(name|restart|publish|env|volume|memory|detach))(?=[ =]|$)/)?.[0];
  if (!flag) return undefined;
  const symptom =
    flag === "-c" ? t("`-c` only chooses a server when it comes right after `docker`.") : misplacedFlag(done, flag);
  return { symptom, offersUndo: !done.hasFailed, replacesNearMiss: true };
}

export const DOCKER_ERRORS: Rule[] = [
  [
    /build' requires 1 argument/,
    (failure) =>
      failure.args.length
        ? {
            symptom: t("`docker build` needs exactly one folder to build from."),
            look: helpFor(failure),
            cause: tryThis("docker build -t NAME ."),
          }
        : { symptom: t("End the command with a space and a dot (`.`), which means the current folder.") },
  ],
  [
    /for "-c, --cpu-shares"|unknown shorthand flag: 'c'|unknown flag: --context/,
    ({ verb, flags }) => ({
      symptom: t("`-c` only chooses a server when it comes right after `docker`."),
      cause: tryThis(`docker -c ${flags.context} ${verb} …`),
    }),
  ],
  [
    /process "\/bin\/sh -c (.*?)" did not complete successfully: exit code: (\d+)/,
    (_, line, code) => ({
      symptom: `${t("The build stopped at `RUN {line}`.", { line })} ${code === "127" ? t("The image has no such command.") : t("The output above the error says why.")}`,
    }),
  ],
  [
    /invalid reference format/,
    () => ({ symptom: t("Docker couldn’t read the image’s name. Use lowercase letters, in the form `name:tag`.") }),
  ],
  [
    /does not exist locally|No such image|tag does not exist/,
    (failure) =>
      misspelled(
        t("This machine has no image named `{image}`. Build or tag it first.", { image: failure.args[0] }),
        failure.args[0],
        imageNames(failure),
        lookWith(failure, "images"),
      ),
  ],
  [
    /denied/,
    ({ verb, args: [image] }) =>
      verb === "push" &&
      lacksRegistry(image) && {
        symptom: t("Docker Hub refused the push of `{image}`.", { image }),
        look: t("Check each part of the name: `registry/repository:tag`."),
        cause: registryCause(image),
      },
  ],
  [
    /pull access denied|manifest unknown|manifest for|no such host/,
    (failure) => /^(run|pull|create)$/.test(failure.verb) && notPulled(failure),
  ],
  [/container name "\/?(.*?)" is already in use/, nameInUse],
  [
    /:(\d+) failed: port is already allocated/,
    (failure, port) => ({
      symptom: t("Port {port} on this server is already taken.", { port }),
      look: lookWith(failure, "ps"),
      cause: t(
        "Only one container can use a server’s port. Change the first number after `-p`, or stop the other container.",
      ),
    }),
  ],
  [/No such container: (\S+)/, noContainer],
  [
    /container is running/,
    () => ({ symptom: t("Docker won’t remove a running container. Stop it first, or add `-f`.") }),
  ],
];
