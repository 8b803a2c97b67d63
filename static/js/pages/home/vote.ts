// Sunday night: the owner unplugs the control plane, one machine at a time.

import { namesOf } from "../../cluster/inventory.ts";
import { isRunning } from "../../core/lab.ts";
import { quorumOf } from "../../core/quorum.ts";
import { phone } from "../../core/screen.ts";
import { Camera } from "../../views/close-ups/camera.tsx";
import { changeOf } from "../../views/stage/model/votes.ts";
import { t } from "../../words.js";
import { countBackIn, place, play, popOne, type Prompt, shop, SHOP_LAYERS, viewport } from "./prompts.tsx";

const camera = new Camera(viewport);

const members = (power: string): string[] =>
  namesOf(shop.store).members.filter((name) => shop.store.table("machine")[name].power === power);

/** A majority can't save anything until it has a leader, and the picture has shown that election. */
function hasLeader(): boolean {
  const { store } = shop;
  return quorumOf(store).has && members("on").includes(store.table("office").etcd?.holder) && !store.beat;
}

/** The lab time at which the majority was lost. */
let lostAt = 0;

/** The part of a prompt that leaves this many machines off. */
const unplug = (count: number): Prompt => ({
  act: () => shop.togglePower(members("on").at(-1)!),
  power: (node) => (members("on").includes(node) ? () => shop.pending.size || shop.togglePower(node) : undefined),
  until: () => members("off").length >= count,
});

const pop: Prompt = { label: t("Pop a pod"), act: popOne, hasPoppablePods: true };

const prompts: Prompt[] = [
  unplug(1),
  // This one is skipped unless the leader went off.
  { headline: () => t("That was the leader. The other two elect a new one."), until: hasLeader },
  {
    ...pop,
    headline: () => t("One is off. Does a pod still come back?"),
    line: t("My phone’s charging, and nothing broke."),
    until: () => shop.hasPopped,
  },
  countBackIn(t("Don’t touch anything. Watch.")),
  {
    ...unplug(2),
    headline: () => t("It came back. Two of three are enough."),
    line: t("Then I’ll take one more socket, for the heater."),
    label: t("Unplug one more"),
    begin: () => shop.forgetPops(),
  },
  {
    ...pop,
    headline: () => t("Two are off, and the pods keep serving."),
    line: t("See? One machine is plenty."),
    begin: () => (lostAt = shop.store.readAt),
    until: () => (changeOf(shop.store)?.at ?? 0) >= lostAt,
  },
  {
    headline: () => t("No majority, no changes. Not even a pop."),
    line: t("So if a pod died now, nothing would replace it?"),
    label: t("Plug them back in"),
    begin: () => shop.store.openCloseUp({ kind: "Cluster", key: "" }),
    act: () => members("off").map((name) => shop.togglePower(name)),
    until: () => !members("off").length,
  },
  { line: t("Fine. I’ll wear a sweater."), until: () => hasLeader() && !members("booting").length },
  {
    headline: () => t("A majority agrees on every change. That’s consensus."),
    line: t("All three stay plugged in from now on. Pop a pod, if you like."),
    label: place.dataset.onward,
    begin: () => shop.store.openCloseUp(null),
    hasPoppablePods: true,
  },
];

play(prompts, {
  // A phone has no room for the Deployments, and the headline counts the pods too.
  layers: [...SHOP_LAYERS.filter((each) => each !== "deployments" || !phone.matches), "members", "leaders"],
  drawInstead: () =>
    Boolean(shop.lab) &&
    camera.draw(shop.lab!, {
      actions: null,
      explains: true,
      hasLevers: false,
      isFollowing: true,
      isRunning: isRunning(shop.store),
    }),
});
