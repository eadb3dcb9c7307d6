import type { Message, Room } from "@kodama/client";
import { Button, cx, focusEnd } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";
import { useEffect, useId, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { sendQueueOf } from "../attachments/plugin";
import { baseOf, useEditDraft } from "../composer/editor/editDraft";
import { notifyDiscarded } from "../drafts/notifyDiscarded";
import { sanitizeText } from "../drafts/sanitize";
import { hasEmptyCodeBlock, MAX_NOTE_BYTES, trimContent } from "../input/content";
import type { Field } from "../input/field";
import { MessageInput } from "../input/MessageInput";

/**
 * Edits a note, or writes a new one. The text is a draft, which outlives the editor. It does not
 * follow the changes of other members: the client merges them when the user saves.
 */
export function NoteEditor({
  room,
  note,
  onClose,
}: {
  readonly room: Room;
  readonly note: Message | undefined;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const field = useRef<Field>(null);
  const statusId = useId();
  const [failure, setFailure] = useState<string>();
  const [opened] = useState(note ?? { roomId: room.roomId, seq: 0, messageId: "", content: "" });
  const stored = useEditDraft(opened);
  const base = stored.draft?.base ?? opened;
  const original = sanitizeText(opened.content);
  const text = stored.draft?.text ?? original;
  useEffect(() => {
    if (field.current) {
      focusEnd(field.current.element);
    }
  }, []);

  const write = (next: string) => {
    setFailure(undefined);
    if (next === original && base.content === opened.content) {
      stored.discard();
    } else {
      stored.write(next);
    }
  };
  const finish = () => {
    stored.discard();
    onClose();
  };
  const cancel = () => {
    finish();
    if (stored.draft) {
      notifyDiscarded(chat, "edit.discarded", stored.restore);
    }
  };
  const excess = new TextEncoder().encode(text).length - MAX_NOTE_BYTES;
  const isValid = text.trim() !== "" && excess <= 0;
  const save = () => {
    if (hasEmptyCodeBlock(text)) {
      setFailure(t("composer.emptyCode"));
    } else if (isValid) {
      try {
        if (!note) {
          sendQueueOf(chat).send(room.roomId, trimContent(text), { note: true });
        } else if (stored.draft) {
          chat.client.changes.edit(baseOf(note, stored.draft), trimContent(text));
        }
        finish();
      } catch (error) {
        setFailure(describeError(error, t));
      }
    }
  };

  const error = failure ?? (excess > 0 ? t("note.tooLong", { count: excess }) : undefined);
  return (
    <div className="quiet-scroll min-h-0 flex-1 overflow-y-auto px-3 pt-0.5 pb-3">
      <MessageInput
        room={room}
        field={field}
        text={text}
        isInForm
        isNote
        aria-label={t("note.text")}
        aria-describedby={statusId}
        aria-invalid={excess > 0}
        onChange={write}
        onSubmit={save}
      />
      <div className="mt-2 flex flex-wrap items-center justify-end gap-2">
        <p
          id={statusId}
          role="status"
          className={cx(
            "phrases grow basis-full px-2 text-fine",
            error ? "text-danger" : "text-ink-faint",
          )}
        >
          {error ?? t(note && note.content !== base.content ? "note.changed" : "note.hint")}
        </p>
        <Button kind="quiet" onClick={cancel}>
          {t("app.cancel")}
        </Button>
        <Button kind="primary" disabled={!isValid} onClick={save}>
          {t(note ? "message.edit.save" : "note.share")}
        </Button>
      </div>
    </div>
  );
}
