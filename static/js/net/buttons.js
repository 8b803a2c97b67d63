// Sends a button's command and follows it through the API, so that the button can show a delay or an error.

import { learnDetail } from "../state/detail.js";

const FOLLOW_MS = 500;
/** Verbs of buttons that are kubectl commands, and may have to wait. */
const THROUGH_THE_API = ["apply", "delete", "delete-pod", "kubectl", "scale"];

/**
 * Send a button's command. The promise resolves when the command has ended, whether or not it worked.
 * @param {import("./lab.js").Lab} lab
 */
export function sendCommand(lab, body, place, label) {
  const [id, answered] = lab.press(body, place, label);
  return answered.then(() => THROUGH_THE_API.includes(body.do) && followSession(lab, id)).catch(() => {});
}

async function followSession(lab, id) {
  try {
    for (let body = null; !body?.done; ) {
      if (body) await new Promise((resolve) => setTimeout(resolve, FOLLOW_MS));
      body = await lab.ask({ ask: "session", session: id, from: 0 });
      lab.store.follows(id, body);
    }
    learnDetail(lab);
  } catch (problem) {
    lab.store.settle({ t: "refused", id, reason: problem.reason });
  }
}
