import { useChat, useChatState } from "@kodama/chat";
import { DropOverlay, useDroppedFiles, useUploads } from "@kodama/chat/attachments";
import {
  ComposerForm,
  ComposerNote,
  LeadingButtons,
  requestRecording,
  SendButton,
  VoiceButton,
} from "@kodama/chat/composer";
import { draftsOf } from "@kodama/chat/drafts";
import {
  codePoints,
  type Field,
  hasEmptyCodeBlock,
  MessageInput,
  trimContent,
} from "@kodama/chat/input";
import type { Room, User } from "@kodama/client";
import { hasKeyboard, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { Paperclip } from "lucide-react";
import { useEffect, useId, useRef, useState } from "react";

/**
 * Creates a direct room with its first message. An upload, a recording or a slash command needs
 * the room earlier, and continues in that room's composer.
 */
export function FirstMessageComposer({
  user,
  room,
  onRoom,
}: {
  readonly user: User;
  /** Set once the room exists, for example because the other user has written first. */
  readonly room: Room | undefined;
  /** Called when the room exists and has received the draft. Must be stable. */
  readonly onRoom: (roomId: string) => void;
}) {
  const t = useT();
  const chat = useChat();
  const drafts = draftsOf(chat);
  const { userId, displayName: name } = user;
  const [content, setContent] = useState(() => drafts.storage.read("firstMessage", userId));
  const remaining = useChatState((state) => state.maxContent) - codePoints(content);
  const isSendable = content.trim() !== "" && remaining >= 0;
  const uploads = useUploads("").all;
  const creating = useAction();
  const field = useRef<Field>(null);
  const form = useRef<HTMLFormElement>(null);
  const noteId = useId();
  const [isInBlock, setInBlock] = useState(false);

  const roomId = creating.busy ? undefined : room?.roomId;
  useEffect(() => {
    if (roomId !== undefined) {
      const unsent = drafts.storage.read("firstMessage", userId);
      if (unsent !== "") {
        drafts.append(roomId, unsent);
        drafts.storage.write("firstMessage", userId, "");
      }
      onRoom(roomId);
    }
  }, [roomId, drafts, userId, onRoom]);
  useEffect(() => {
    if (hasKeyboard()) {
      field.current?.focus();
    }
  }, []);

  const write = (next: string) => {
    setContent(next);
    drafts.storage.write("firstMessage", userId, next);
  };
  const create = (then: (roomId: string) => void, key?: string) =>
    void creating.run(async () => then((await chat.rooms.direct(user)).roomId), key);
  const send = () => {
    if (isSendable) {
      create((created) => {
        if (!/^[/／]/.test(content) && !hasEmptyCodeBlock(content)) {
          chat.client.send(created, trimContent(content));
          // The user may have typed on while the room was created.
          const typed = drafts.storage.read("firstMessage", userId);
          write(typed.replace(content, ""));
        }
      }, "send");
    }
  };
  const attach = (files: readonly File[]) =>
    create((created) => uploads.add(created, created, files) || chat.notify(t("composer.files")));
  const over = useDroppedFiles(form, attach);

  return (
    <ComposerForm formRef={form} text={content} isEmpty={content === ""} onSubmit={send}>
      <MessageInput
        room={undefined}
        field={field}
        text={content}
        aria-label={t("composer.label", { name })}
        aria-describedby={noteId}
        aria-invalid={remaining < 0}
        placeholder={t("composer.placeholder", { name })}
        onChange={write}
        onBlockChange={setInBlock}
        onSubmit={send}
        onAttach={attach}
        beforeSlot={
          <LeadingButtons onAttach={attach}>
            {(chooseFiles) => (
              <IconButton
                label={t("composer.attach")}
                onClick={chooseFiles}
                className="size-10 rounded-xl md:size-10"
              >
                <Paperclip size={18} aria-hidden="true" />
              </IconButton>
            )}
          </LeadingButtons>
        }
        afterSlot={
          <>
            <VoiceButton
              onClick={() =>
                create((created) => form.current && requestRecording(chat, created), "record")
              }
            />
            <SendButton disabled={!isSendable || creating.isBusy("send")} />
          </>
        }
      />
      <ComposerNote
        id={noteId}
        isInBlock={isInBlock}
        error={creating.error}
        remaining={remaining}
      />
      {over && <DropOverlay over={over} title={name} />}
    </ComposerForm>
  );
}
