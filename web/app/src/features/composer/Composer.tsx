import { OutboxFullError, type Room } from "@kodama/client";
import { ArrowUp, Paperclip } from "lucide-react";
import {
  type KeyboardEvent,
  Suspense,
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { useChat, useChatState } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import { hasKeyboard } from "../../ui/focus";
import { lazyComponent } from "../../ui/lazy";
import { DropOverlay } from "../attachments/DropOverlay";
import { useDroppedFiles } from "../attachments/useDroppedFiles";
import { useUploads } from "../attachments/useUploads";
import { draftKeyOf, setQuote } from "../drafts/quoting";
import { useSlashCommands } from "../integrations/bots/useSlashCommands";
import { focusLastMessage } from "../messages/messageFocus";
import { ComposerNote } from "./ComposerNote";
import { codePoints, contentOf, type Draft, hasEmptyCodeBlock } from "./content";
import { MessageInput } from "./MessageInput";
import { trimContent } from "./paste";
import { SlowModeNote, useSlowMode } from "./SlowMode";
import { useDraft } from "./useDraft";

const ComposerFiles = lazyComponent(() => import("./ComposerFiles"));
const ComposerQuote = lazyComponent(() => import("./ComposerQuote"));

/** The input in which the user last typed. */
let lastTyped: HTMLTextAreaElement | null = null;

/** Sends new messages and slash commands. Keeps one draft for each room and thread. */
export function Composer({
  room,
  rootSeq,
}: {
  readonly room: Room;
  /** The root message, if this is the composer of a thread. */
  readonly rootSeq?: number;
}) {
  const t = useT();
  const chat = useChat();
  const { roomId } = room;
  const title = useRoomTitle(room);
  const maxContent = useChatState((state) => state.maxContent);
  const isReply = rootSeq !== undefined;
  const draftKey = draftKeyOf(roomId, rootSeq);
  const { draft, write: keep, sent } = useDraft(draftKey);
  const [inRoom, setInRoom] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  const noteId = useId();
  const slowModeId = useId();
  const waitS = useSlowMode(room);
  const tooSoon = t("message.refused.slow");
  if (failure === tooSoon && !waitS) {
    setFailure(null);
  }
  const mayBeCommand = !isReply && /^[/／]/.test(draft.text);
  const commands = useSlashCommands(roomId, mayBeCommand);
  const quoted = useChatState((state) => state.quoted.get(draftKey));
  const endQuote = () => {
    setQuote(chat.store, draftKey, null);
    area.current?.focus();
  };

  useEffect(() => {
    if (quoted) {
      area.current?.focus();
    }
  }, [quoted]);
  const { uploads, isWaiting, all: allUploads } = useUploads(draftKey);
  const attach = (added: readonly File[]) => {
    setFailure(allUploads.add(draftKey, roomId, added) ? null : t("composer.files"));
    area.current?.focus();
  };
  const chooser = useRef<HTMLInputElement>(null);
  const form = useRef<HTMLFormElement>(null);
  const dropped = useRef(attach);
  dropped.current = attach;
  const over = useDroppedFiles(
    form,
    useCallback((added) => dropped.current(added), []),
  );
  useEffect(() => {
    // Autofocus only with a physical keyboard, because a phone would open its on-screen keyboard. A
    // thread that loads late must not take the rest of a sentence from the room's input.
    const isTyping = lastTyped === document.activeElement && lastTyped?.value;
    if (hasKeyboard() && !isTyping) {
      area.current?.focus();
    }
  }, []);

  const write = (next: Draft) => {
    lastTyped = area.current;
    keep(next);
    setFailure(null);
    allUploads.post(draftKey, undefined);
    type(next.text !== "");
  };
  const content = contentOf(draft);
  const length = codePoints(content);
  const shareable =
    (content.trim() !== "" || uploads.length > 0) &&
    uploads.every(({ failure }) => failure === undefined) &&
    length <= maxContent;

  /** Sends the message or runs the slash command. */
  const submit = async () => {
    if (!shareable || commands.isRunning) {
      return;
    }
    const outcome =
      mayBeCommand && uploads.length === 0 ? await commands.run(content) : ("message" as const);
    if (outcome === "message") {
      send();
    } else if (outcome === "done") {
      sent();
    } else {
      setFailure(outcome.failure); // The draft is kept.
    }
  };

  const send = () => {
    if (waitS) {
      setFailure(tooSoon);
      return; // The draft is kept.
    }
    if (hasEmptyCodeBlock(content)) {
      setFailure(t("composer.emptyCode"));
      return;
    }
    const placement = { quoteSeq: quoted?.seq, threadSeq: rootSeq, inRoom };
    if (uploads.length > 0) {
      allUploads.post(draftKey, { content: trimContent(content), options: placement });
      return;
    }
    try {
      const isPlain = !quoted && !isReply;
      chat.client.send(roomId, trimContent(content), ...(isPlain ? [] : [placement]));
    } catch (error) {
      if (error instanceof OutboxFullError) {
        setFailure(t("composer.full"));
        return; // The draft is kept.
      }
      throw error;
    }
    type(false);
    setInRoom(false);
    setQuote(chat.store, draftKey, null);
    sent();
  };

  const isEmpty = content === "" && uploads.length === 0;
  useEffect(() => {
    if (isEmpty && !isWaiting) {
      setInRoom(false); // The message was sent automatically after its uploads.
    }
  }, [isEmpty, isWaiting]);

  /** Threads send no typing indicator, because it would appear in the room. */
  const type = (isTyping: boolean) => {
    if (rootSeq === undefined) {
      chat.client.typing(roomId, isTyping);
    }
  };

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (event.key === "Tab" && event.shiftKey && focusLastMessage(event.currentTarget)) {
      event.preventDefault(); // The controls in between are reached by tabbing forward from the messages.
    } else if (quoted && event.key === "Escape") {
      event.preventDefault();
      endQuote();
    }
  };

  return (
    <form
      ref={form}
      data-composer
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
        area.current?.focus();
      }}
      className="mx-auto w-full max-w-column px-3 pb-[max(0.5rem,env(safe-area-inset-bottom))] md:px-4"
    >
      {waitS !== undefined && <SlowModeNote id={slowModeId} seconds={waitS} />}
      <MessageInput
        room={room}
        area={area}
        draft={draft}
        commands={commands.known}
        readOnly={commands.isRunning}
        aria-label={isReply ? t("thread.reply") : t("composer.label", { name: title })}
        aria-describedby={waitS === undefined ? noteId : `${slowModeId} ${noteId}`}
        aria-invalid={length > maxContent}
        placeholder={isReply ? t("thread.write") : t("composer.placeholder", { name: title })}
        onChange={write}
        onSubmit={submit}
        onPasteFiles={attach}
        onKeyDown={onKeyDown}
        onBlur={() => type(false)}
        aboveSlot={
          <>
            <Suspense>{quoted && <ComposerQuote message={quoted} onRemove={endQuote} />}</Suspense>
            <Suspense>
              {uploads.length > 0 && (
                <ComposerFiles
                  uploads={uploads}
                  onRemove={(upload) => {
                    allUploads.remove(draftKey, upload);
                    area.current?.focus();
                  }}
                />
              )}
            </Suspense>
          </>
        }
        beforeSlot={
          <>
            <input
              ref={chooser}
              type="file"
              multiple
              hidden
              onChange={({ target }) => {
                attach([...(target.files ?? [])]);
                target.value = ""; // allows selecting the same file again
              }}
            />
            <IconButton
              label={t("composer.attach")}
              onClick={() => chooser.current?.click()}
              className="size-10 rounded-xl md:size-10"
            >
              <Paperclip size={19} aria-hidden="true" />
            </IconButton>
          </>
        }
        afterSlot={
          <button
            type="submit"
            aria-label={t("composer.send")}
            title={t("composer.send")}
            disabled={!shareable || (!!waitS && !mayBeCommand)}
            className="flex size-10 shrink-0 items-center justify-center rounded-xl bg-accent text-accent-ink transition-colors hover:bg-accent-hover disabled:bg-wash disabled:text-ink-faint"
          >
            <ArrowUp size={19} aria-hidden="true" />
          </button>
        }
      />
      {isReply && (
        <label className="flex min-h-6 items-center gap-2 px-1 pt-1 text-fine text-ink-soft max-md:min-h-11">
          <input
            type="checkbox"
            checked={inRoom}
            onChange={({ target }) => setInRoom(target.checked)}
            className="size-4 accent-(--ink)"
          />
          <span>{t(room.roomType === "channel" ? "thread.inChannel" : "thread.inRoom")}</span>
        </label>
      )}
      <ComposerNote
        id={noteId}
        error={failure}
        progress={isWaiting ? t("composer.waiting") : commands.statusOf(content)}
        remaining={maxContent - length}
      />
      {over && <DropOverlay over={over} title={isReply ? t("thread.title") : title} />}
    </form>
  );
}
