import type { Message, PendingChange } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeRejection } from "@kodama/ui/requests";
import { type ReactNode, useEffect } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { type Editing, endEdit, hasResponses, startEdit } from "../../drafts/editing";
import { Editor } from "./Editor";
import { useEditDraft } from "./editDraft";
import { UnsentText } from "./UnsentText";

/** Shows the editor instead of a message's text, or an unsaved or rejected edit below it. */
export function MessageEdit({
  message,
  editing,
  refused,
  children,
}: {
  readonly message: Message;
  readonly editing: Editing | null;
  readonly refused: PendingChange | undefined;
  readonly children: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const { changes } = chat.client;
  const room = useChatState((state) => state.rooms.get(message.roomId));
  const { draft, discard } = useEditDraft(message);
  const rejectedText = refused?.deed.kind === "edit" ? refused.deed.content : undefined;
  const isLocked = hasResponses(message);
  const isEditable = !isLocked && !room?.archived && message.messageType !== "deleted";
  useEffect(() => {
    if (editing && !isEditable) {
      endEdit();
      if (isLocked) {
        chat.notify(t("error.has_responses"));
      }
    }
  }, [editing, isEditable, isLocked, chat, t]);

  if (editing && room && isEditable) {
    return <Editor room={room} message={message} editing={editing} rejectedText={rejectedText} />;
  }
  const resume = (label: string) =>
    isEditable && (
      <Button kind="quiet" size="small" onClick={() => startEdit(message)}>
        {label}
      </Button>
    );
  return (
    <>
      {children}
      {refused && rejectedText !== undefined && (
        <UnsentText
          reason={describeRejection(refused, t)}
          text={rejectedText}
          onDiscard={() => changes.discard(refused.clientId)}
          actionSlot={!draft && resume(t("message.change.again"))}
        />
      )}
      {draft && (
        <UnsentText
          reason={t("edit.unsaved")}
          text={draft.text}
          onDiscard={discard}
          actionSlot={resume(t("edit.continue"))}
        />
      )}
    </>
  );
}
