// The console's dialogs, by name.

import { useSignal } from "@preact/signals";
import type { FunctionComponent, VNode } from "preact";
import { NOTHING_SHOWN } from "../../classroom/model/screen.ts";
import { firstParagraph } from "../../classroom/model/text.ts";
import { Field } from "../../ui/field.tsx";
import { t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import { AskDialog } from "./ask-dialog.tsx";
import type { DeskProps, DialogName } from "./desk.ts";
import { Dialog, Option } from "./dialog.tsx";
import { GoToDialog } from "./go-to-dialog.tsx";
import { HandOutFields } from "./hand-out-fields.tsx";
import { ManifestDialog } from "./manifest-dialog.tsx";
import { FaultDialog, HintDialog } from "./send-dialogs.tsx";
import { describeBookmark } from "./timeline-marks.tsx";

function HandOutDialog({ desk }: DeskProps): VNode {
  const { room } = desk;
  const isTooEarly = useSignal(false);

  async function start(form: FormData): Promise<boolean> {
    const isCopy = form.get("work") === "copy";
    const alert = form.get("work") === "alert" && { alert: form.get("alert"), cause: form.get("cause") };
    if (alert && !alert.alert) return false;
    // The field is missing while the goal's options load. Starting later would hand out a goal that nobody has seen.
    isTooEarly.value = isCopy && !form.has("goal");
    if (isTooEarly.value) return false;
    if (isCopy) desk.lastHandOut = { task: String(form.get("task")), goal: JSON.parse(String(form.get("goal"))) };
    const handOut = isCopy ? desk.lastHandOut : alert;
    const hasStarted = await (handOut ? room.act("copy", handOut) : room.act("mode", { mode: "own" }));
    if (hasStarted) {
      desk.shared!.session.tools.show("");
      desk.shared!.report(NOTHING_SHOWN);
      if (room.state.poster) room.act("poster", { on: false });
    }
    return hasStarted;
  }

  return (
    <Dialog desk={desk} title={t("Start self-paced work")} confirm={t("Start")} onSubmit={start}>
      <HandOutFields
        classUrl={`/class/${desk.data.id}`}
        hasLesson={Boolean(room.state.lesson)}
        hasCopies={room.state.has_own_labs}
        isPast={Boolean(desk.lab?.store.isPast)}
        previous={desk.lastHandOut}
      />
      {isTooEarly.value && (
        <p class="refusal" data-announce>
          {t("Nothing was handed out, because the goal hadn’t loaded. Check the goal, then press Start again.")}
        </p>
      )}
    </Dialog>
  );
}

const DIALOGS: Record<DialogName, FunctionComponent<DeskProps>> = {
  ask: AskDialog,
  handOut: HandOutDialog,
  fault: FaultDialog,
  hint: HintDialog,
  manifest: ManifestDialog,
  goTo: GoToDialog,
  bookmarks: ({ desk, desk: { room } }) => (
    <Dialog desk={desk} title={t("Bookmarks")} onSubmit={(_, id) => room.act("revisit", { moment: Number(id) })}>
      <ol>
        {room.state.moments
          .filter(({ time }) => time !== null)
          .map((each) => (
            <li>
              <span>{describeBookmark(each)}</span>
              <Option value={each.id}>{each.on_timeline ? t("Rewind the lab") : t("Return to this run")}</Option>
            </li>
          ))}
      </ol>
    </Dialog>
  ),
  answers: ({
    desk,
    desk: {
      room,
      room: {
        state: { told, recalled },
      },
    },
  }) => (
    <Dialog
      desk={desk}
      title={t("Review earlier answers")}
      onSubmit={(_, key) => room.act("recall", { question: key === recalled ? null : key })}
    >
      <ol>
        {told.map(({ key, text }) => (
          <li>
            <span>{pressed(firstParagraph(text))}</span>
            <Option value={key}>{key === recalled ? t("Hide") : t("Show")}</Option>
          </li>
        ))}
      </ol>
    </Dialog>
  ),
  rename: ({ desk }) => (
    <Dialog
      desk={desk}
      title={t("Rename class")}
      confirm={t("Save")}
      onSubmit={(form) => desk.room.act("rename", { title: form.get("title") })}
    >
      <Field label={t("Class name")}>
        <input
          name="title"
          required
          autocomplete="off"
          maxLength={100}
          defaultValue={desk.title}
          onFocus={(event) => event.currentTarget.select()}
        />
      </Field>
    </Dialog>
  ),
  remove: ({ desk, desk: { room, dialog } }) => (
    <Dialog
      desk={desk}
      title={t("Remove {name} from the class?", { name: room.students.get(dialog?.student ?? 0)?.name ?? "" })}
      confirm={t("Remove student")}
      onSubmit={() => room.act("remove", { member: dialog?.student })}
    >
      <p>{t("They won’t be able to rejoin with this code, but they’ll keep their lab.")}</p>
    </Dialog>
  ),
  end: ({
    desk,
    desk: {
      room,
      room: {
        state: { rehearsal },
      },
    },
  }) => (
    <Dialog
      desk={desk}
      title={rehearsal ? t("End the rehearsal?") : t("End the class?")}
      confirm={rehearsal ? t("End rehearsal") : t("End class")}
      onSubmit={() => room.act("end")}
    >
      {!rehearsal && (
        <p>{t("The class code will stop working, and you’ll see the results. Students keep their labs.")}</p>
      )}
    </Dialog>
  ),
};

export function OpenDialog({ desk }: DeskProps): VNode | null {
  const Content = desk.dialog && DIALOGS[desk.dialog.name];
  return Content && <Content desk={desk} />;
}
