// Causing a fault: what cannot happen says so in the dialog, which closes only if it happened.

import { because, t } from "../words.js";

/** What was refused for learners' labs: those may have other machines by now, so that a second press counts. */
let doubted = "";

/**
 * Let something happen in the shared lab, or in those of learners.
 * @returns {Promise<boolean>} whether it happened
 */
export async function cause({ room, board: { picture } }, line, to) {
  const { lab } = picture;
  const said = await lab?.ask({ ask: "line", line }).catch(() => null);
  const orders = said?.orders ?? [];
  const wrong = (!said?.waits && said?.stderr?.trim()) || missing(lab, orders);
  if (wrong && (to === "shared" || doubted !== line)) {
    doubted = line;
    room.refuse(null, to === "shared" ? wrong : `${wrong} ${t("To run it in the students’ labs anyway, submit it again.")}`);
    return false;
  }
  // A frozen lab takes it from the class alone.
  if (to !== "shared" || !orders.length || room.state.frozen) return room.act("fault", { line, to });
  try {
    for (const order of orders) await lab.order(order);
    return true;
  } catch ({ reason }) {
    room.refuse(reason);
    return false;
  }
}

/** Say which machine of some commands is not there. */
function missing(lab, orders) {
  const machines = lab?.store.live.machine ?? {};
  const node = orders.flatMap((order) => [order.node, order.a, order.b]).find((name) => name && !name.includes("/") && !(name in machines));
  return node ? because({ key: "machine-unknown", params: { node } }) : "";
}
