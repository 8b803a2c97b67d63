// The buttons that change a workload. Each runs a kubectl command.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { imageProblem } from "../../../state/new-app.js";
import { t } from "../../../words.js";
import { ActionButton, Buttons, cli } from "../buttons.tsx";
import { Form, TextField } from "../form.tsx";
import type { Workload } from "./model.ts";

const KINDS_WITH_ROLLOUTS = ["Deployment", "StatefulSet", "DaemonSet"];

interface Props {
  workload: Workload;
}

export const kubectlFor = ({ ns }: Workload, ...words: string[]) =>
  cli("kubectl", ...words, ...(ns === "default" ? [] : ["-n", ns]));

/** Leave out an image's registry and digest. */
export const shortImage = (image = ""): string => image.replace(/.*\/|@.*/g, "");

export function WorkloadButtons({ workload }: Props): VNode | null {
  const {
    kind,
    spec,
    resource,
    history: [current, previous],
  } = workload;
  const rollout = (verb: string) => kubectlFor(workload, "rollout", verb, resource);
  if (kind === "CronJob") return <CronJobButtons workload={workload} />;
  if (!KINDS_WITH_ROLLOUTS.includes(kind)) return null;
  if (spec?.paused) return <ActionButton label={t("Resume the rollout")} {...rollout("resume")} />;
  return (
    <>
      <ActionButton label={t("Restart")} {...rollout("restart")} />
      {/* The label names the target, because a second rollback undoes the first. */}
      {previous && (
        <ActionButton
          label={
            previous.images[0] === current.images[0]
              ? t("Roll back to revision {n}", { n: previous.revision })
              : t("Roll back to {image}", { image: shortImage(previous.images[0]) })
          }
          {...rollout("undo")}
        />
      )}
    </>
  );
}

function CronJobButtons({ workload }: Props): VNode {
  const { name, spec, resource, history } = workload;
  const runs = history.map((job) => Number(/-manual-(\d+)$/.exec(job.name)?.[1] ?? 0));
  return (
    <>
      <ActionButton
        label={t("Run now")}
        {...kubectlFor(workload, "create", "job", `${name}-manual-${Math.max(0, ...runs) + 1}`, `--from=${resource}`)}
      />
      <ActionButton
        label={spec?.suspend ? t("Resume the schedule") : t("Suspend the schedule")}
        {...kubectlFor(workload, "patch", resource, "-p", JSON.stringify({ spec: { suspend: !spec?.suspend } }))}
      />
    </>
  );
}

/** Sets a tag that the registry doesn't have. */
export function BreakRollout({ workload }: Props): VNode {
  const [{ name, image }] = workload.containers;
  const broken = `${image.replace(/@.*$/, "").replace(/:[^/:]*$/, "")}:broken`;
  return (
    <ActionButton
      danger
      disabled={image === broken}
      label={t("Roll out a broken version")}
      {...kubectlFor(workload, "set", "image", workload.resource, `${name}=${broken}`)}
    />
  );
}

export function ImageForm({ workload }: Props): VNode {
  const { containers, resource } = workload;
  const [{ name, typed }, setDraft] = useState<{ name?: string; typed?: string }>({});
  const container = containers.find((each) => each.name === name) ?? containers[0];
  const image = typed?.trim() ?? container.image;
  const problem = imageProblem(image);
  const action = kubectlFor(workload, "set", "image", resource, `${container.name}=${image}`);
  // Enter in the field clicks the button, which sends the command.
  return (
    <Form>
      {containers.length > 1 && (
        <label>
          {t("Container")}
          <select value={container.name} onChange={({ currentTarget }) => setDraft({ name: currentTarget.value })}>
            {containers.map((each) => (
              <option>{each.name}</option>
            ))}
          </select>
        </label>
      )}
      <TextField
        takesFocus
        name="image"
        label={t("New image")}
        value={typed ?? container.image}
        problem={problem}
        onEdit={(text) => setDraft({ name, typed: text })}
      />
      {!problem && <code>{action.command}</code>}
      <Buttons>
        <ActionButton
          type="submit"
          label={t("Set image")}
          disabled={Boolean(problem) || image === container.image}
          {...action}
        />
      </Buttons>
    </Form>
  );
}
