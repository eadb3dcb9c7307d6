import type { Message } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeRejection } from "@kodama/ui/requests";
import { useSyncExternalStore } from "react";
import { useChat } from "../../chat/context";
import { useEditDraft } from "../composer/editor/editDraft";
import { UnsentText } from "../composer/editor/UnsentText";
import { useCanEditNote } from "../messages/permissions";

/** Shows the draft of a note and its last rejected edit, which the user can continue. */
export function UnsavedEdits({
  note,
  onEdit,
}: {
  readonly note: Message;
  readonly onEdit: () => void;
}) {
  const t = useT();
  const { changes } = useChat().client;
  const canEdit = useCanEditNote(note);
  const refused = useSyncExternalStore(changes.pending.subscribe, () =>
    changes.pending
      .get()
      .findLast(
        ({ state, roomId, seq }) =>
          state === "refused" && roomId === note.roomId && seq === note.seq,
      ),
  );
  const rejected = refused?.deed.kind === "edit" ? refused.deed : undefined;
  // The new draft keeps the base of the rejected edit, so that it does not undo later changes.
  const { draft, write, discard } = useEditDraft(
    rejected ? { ...note, content: rejected.base ?? note.content, rev: rejected.rev } : note,
  );
  const action = (label: string, run: () => void) =>
    canEdit && (
      <Button kind="quiet" size="small" onClick={run}>
        {label}
      </Button>
    );
  return (
    <>
      {refused && rejected && (
        <UnsentText
          reason={describeRejection(refused, t)}
          text={rejected.content}
          onDiscard={() => changes.discard(refused.clientId)}
          actionSlot={
            !draft &&
            action(t("message.change.again"), () => {
              write(rejected.content);
              changes.discard(refused.clientId);
              onEdit();
            })
          }
        />
      )}
      {draft && (
        <UnsentText
          reason={t("edit.unsaved")}
          text={draft.text}
          onDiscard={discard}
          actionSlot={action(t("edit.continue"), onEdit)}
        />
      )}
    </>
  );
}
