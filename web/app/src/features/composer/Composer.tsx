import { OutboxFullError, type Room } from "@kodama/client";
import { ArrowUp } from "lucide-react";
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
import { hasKeyboard } from "../../ui/focus";
import { lazyComponent } from "../../ui/lazy";
import { DropOverlay } from "../attachments/DropOverlay";
import { useDroppedFiles } from "../attachments/useDroppedFiles";
import { useUploads } from "../attachments/useUploads";
import { draftKeyOf, setQuote } from "../drafts/quoting";
import { useSlashCommands } from "../integrations/bots/useSlashCommands";
import { focusLastMessage } from "../messages/messageFocus";
import { mayPost } from "../messages/permissions";
import { ComposerMenu } from "./ComposerMenu";
import { ComposerNote } from "./ComposerNote";
import { codePoints, contentOf, type Draft, hasEmptyCodeBlock } from "./content";
import { MessageInput } from "./MessageInput";
import { Option } from "./Option";
import { trimContent } from "./paste";
import { SlowModeNote, useSlowMode } from "./SlowMode";
import { useDraft } from "./useDraft";

const ComposerFiles = lazyComponent(() => import("./ComposerFiles"));
const ComposerDialog = lazyComponent(() => import("./options/ComposerDialog"));
const AfterHoursNote = lazyComponent(() => import("./options/AfterHoursNote"));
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
  const [confirm, setConfirm] = useState(false);
  const [dialog, setDialog] = useState<"poll" | "schedule">();
  /** Whether the uploads have taken over the draft, to send it when they finish. */
  const isPosted = useRef(false);
  const hours = useChatState(
    ({ users }) => room.peer && (users.get(room.peer.userId) ?? room.peer).workingHours,
  );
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
    isPosted.current = false;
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
  const options = {
    quoteSeq: quoted?.seq,
    threadSeq: rootSeq,
    inRoom: inRoom && mayPost(room),
    ...(confirm && { confirm }),
  };
  const resetOptions = () => {
    setInRoom(false);
    setConfirm(false);
    setQuote(chat.store, draftKey, null);
  };
  const schedule = () => {
    allUploads.post(draftKey, undefined);
    setDialog("schedule");
  };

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
    if (waitS || hasEmptyCodeBlock(content)) {
      setFailure(waitS ? tooSoon : t("composer.emptyCode"));
      return; // The draft is kept.
    }
    if (uploads.length > 0) {
      isPosted.current = true;
      allUploads.post(draftKey, { content: trimContent(content), options });
      return;
    }
    try {
      const isPlain = !quoted && !isReply && !confirm;
      chat.client.send(roomId, trimContent(content), ...(isPlain ? [] : [options]));
    } catch (error) {
      if (error instanceof OutboxFullError) {
        setFailure(t("composer.full"));
        return; // The draft is kept.
      }
      throw error;
    }
    type(false);
    resetOptions();
    sent();
  };

  const isEmpty = content === "" && uploads.length === 0;
  useEffect(() => {
    if (isEmpty && !isWaiting) {
      setInRoom(false); // The message was sent automatically after its uploads.
      if (isPosted.current) {
        setConfirm(false);
      }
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
        // React also bubbles the events of a dialog's form to here.
        if (event.currentTarget.contains(event.target as Node)) {
          void submit();
          area.current?.focus();
        }
      }}
      className="mx-auto w-full max-w-column px-3 pb-[max(0.5rem,env(safe-area-inset-bottom))] md:px-4"
    >
      <Suspense>
        {hours && !isEmpty && <AfterHoursNote name={title} hours={hours} onSchedule={schedule} />}
      </Suspense>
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
          <ComposerMenu
            onAttach={attach}
            onPoll={() => setDialog("poll")}
            onSchedule={schedule}
            onConfirm={() => {
              setConfirm(true);
              area.current?.focus();
            }}
          />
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
      {isReply && mayPost(room) && (
        <Option
          label={t(room.roomType === "channel" ? "thread.inChannel" : "thread.inRoom")}
          checked={inRoom}
          onChange={setInRoom}
        />
      )}
      {confirm && (
        <Option
          label={t("composer.confirm")}
          checked
          onChange={() => {
            setConfirm(false);
            area.current?.focus();
          }}
        />
      )}
      <ComposerNote
        id={noteId}
        error={failure}
        progress={isWaiting ? t("composer.waiting") : commands.statusOf(content)}
        remaining={maxContent - length}
      />
      {over && <DropOverlay over={over} title={isReply ? t("thread.title") : title} />}
      <Suspense>
        {dialog && (
          <ComposerDialog
            kind={dialog}
            room={room}
            content={content}
            options={options}
            hours={hours}
            onSent={resetOptions}
            onClose={() => setDialog(undefined)}
          />
        )}
      </Suspense>
    </form>
  );
}
