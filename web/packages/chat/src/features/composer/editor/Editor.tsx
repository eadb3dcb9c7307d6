import { type Message, RefusedError, type Room } from "@kodama/client";
import { Button, focusComposer, focusEnd } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";
import { useEffect, useId, useRef, useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { type Editing, endEdit, startEdit } from "../../drafts/editing";
import { notifyDiscarded } from "../../drafts/notifyDiscarded";
import { sanitizeText } from "../../drafts/sanitize";
import { codePoints, hasEmptyCodeBlock, trimContent } from "../../input/content";
import type { Field } from "../../input/field";
import { MessageInput } from "../../input/MessageInput";
import { ComposerNote } from "../ComposerNote";
import { baseOf, useEditDraft } from "./editDraft";

/** Edits a message in place. Escape closes the editor and keeps the draft; Cancel discards it, with Undo. */
export function Editor({
  room,
  message,
  editing,
  rejectedText,
}: {
  readonly room: Room;
  readonly message: Message;
  readonly editing: Editing;
  /** The text of a rejected edit, with which the editor starts. */
  readonly rejectedText: string | undefined;
}) {
  const t = useT();
  const chat = useChat();
  const maxContent = useChatState((state) => state.maxContent);
  const field = useRef<Field>(null);
  const noteId = useId();
  const [isInBlock, setInBlock] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const stored = useEditDraft(message);
  // The content of a message without text is the names of its files.
  const original = message.messageType === "file" ? "" : sanitizeText(message.content);
  const initial = rejectedText ?? original;
  const content = stored.draft?.text ?? initial;

  useEffect(() => {
    const { current } = field;
    if (current && editing.wantsFocus) {
      focusEnd(current.element);
      // Deferred, because a thread and its room can both show the message.
      queueMicrotask(() => {
        editing.wantsFocus = false;
      });
    }
  }, [editing]);

  const write = (next: string) => {
    setFailure(null);
    if (next === initial) {
      stored.discard();
    } else {
      stored.write(next);
    }
  };
  const close = () => {
    focusComposer(field.current?.element);
    endEdit();
  };
  const discard = () => {
    stored.discard();
    close();
  };
  const cancel = () => {
    discard();
    if (stored.draft) {
      notifyDiscarded(chat, "edit.discarded", () => {
        stored.restore();
        startEdit(message);
      });
    }
  };
  const left = maxContent - codePoints(content);
  const isEmpty = content.trim() === "" && message.files === undefined;
  const save = () => {
    if (content === original || trimContent(content) === original) {
      discard();
    } else if (left < 0) {
      return; // The counter says why.
    } else if (isEmpty || hasEmptyCodeBlock(content)) {
      setFailure(t(isEmpty ? "edit.empty" : "composer.emptyCode"));
    } else {
      try {
        chat.client.changes.edit(baseOf(message, stored.draft), trimContent(content));
        discard();
      } catch (error) {
        setFailure(error instanceof RefusedError ? t("error.invalid") : describeError(error, t));
      }
    }
  };

  return (
    <div className="w-[min(34rem,70vw)] max-w-full py-1 select-text">
      <MessageInput
        room={room}
        field={field}
        text={content}
        aria-label={t("message.edit.label")}
        aria-describedby={noteId}
        aria-invalid={left < 0}
        onChange={write}
        onBlockChange={setInBlock}
        onSubmit={save}
        onKeyDown={(event) => {
          if (event.key === "Escape") {
            event.preventDefault();
            close();
          }
        }}
      />
      <ComposerNote id={noteId} isInBlock={isInBlock} error={failure} remaining={left} />
      <div className="mt-1 flex justify-end gap-2">
        <Button kind="quiet" size="small" onClick={cancel}>
          {t("app.cancel")}
        </Button>
        <Button kind="primary" size="small" disabled={isEmpty || left < 0} onClick={save}>
          {t("message.edit.save")}
        </Button>
      </div>
    </div>
  );
}
