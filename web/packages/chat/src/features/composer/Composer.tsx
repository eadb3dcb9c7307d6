import { OutboxFullError, type Room } from "@kodama/client";
import { hasKeyboard, hasText, isWorkingInList, keyComboOf, lazyComponent } from "@kodama/ui";
import { host, useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import {
  type KeyboardEvent,
  type RefObject,
  Suspense,
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { useChat, useChatState } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { DropOverlay } from "../attachments/DropOverlay";
import { sendQueueOf } from "../attachments/plugin";
import { MAX_FILES } from "../attachments/uploadBatch";
import { useDroppedFiles } from "../attachments/useDroppedFiles";
import { useUploads } from "../attachments/useUploads";
import { draftKeyOf } from "../drafts/draftKey";
import { codePoints, hasEmptyCodeBlock, trimContent } from "../input/content";
import type { Field } from "../input/field";
import { MessageInput } from "../input/MessageInput";
import { focusLastMessage } from "../messages/messageFocus";
import { mayPost } from "../messages/permissions";
import { canSchedule } from "../scheduled/canSchedule";
import { ComposerMenu } from "./ComposerMenu";
import { ComposerNote, dismissEnterHint } from "./ComposerNote";
import { useSlashCommands } from "./commands/useSlashCommands";
import { ComposerForm } from "./layout/ComposerForm";
import { LeadingButtons } from "./layout/LeadingButtons";
import { Option } from "./Option";
import type { DraftDialog } from "./options/types";
import { SendButton } from "./SendButton";
import { SlowModeNote, useSlowMode } from "./SlowMode";
import { useDraft } from "./useDraft";
import { useVoiceMessage } from "./voice/useVoiceMessage";

const ComposerFiles = lazyComponent(() => import("./ComposerFiles"));
const ComposerDialog = lazyComponent(() => import("./options/ComposerDialog"));
const AfterHoursNote = lazyComponent(() => import("./options/AfterHoursNote"));
const ComposerPoll = lazyComponent(() => import("./options/ComposerPoll"));
const ComposerRequest = lazyComponent(() => import("./options/ComposerRequest"));
const ComposerQuote = lazyComponent(() => import("./ComposerQuote"));

/** The input in which the user last typed. */
let lastTyped: RefObject<Field | null> | undefined;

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
  const { navigate } = useNavigation();
  const { roomId } = room;
  const title = useRoomTitle(room);
  const maxContent = useChatState((state) => state.maxContent);
  const isReply = rootSeq !== undefined;
  const draftKey = draftKeyOf(roomId, rootSeq);
  const {
    content,
    details,
    write: keep,
    update,
    discardPoll,
    sent,
    undoReplacement,
  } = useDraft(draftKey);
  const { quoteSeq, inRoom = false, confirm, poll, request } = details;
  const [dialog, setDialog] = useState<DraftDialog>();
  const hours = useChatState(
    ({ users }) => room.peer && (users.get(room.peer.userId) ?? room.peer).workingHours,
  );
  const [failure, setFailure] = useState<string | null>(null);
  const field = useRef<Field>(null);
  const noteId = useId();
  const [isInBlock, setInBlock] = useState(false);
  const slowModeId = useId();
  const waitS = useSlowMode(room);
  const tooSoon = t("message.refused.slow");
  if (failure === tooSoon && !waitS) {
    setFailure(null);
  }
  const removeDetail = (name: keyof typeof details) => {
    update({ [name]: undefined });
    field.current?.focus();
  };
  const endQuote = () => removeDetail("quoteSeq");

  const shownQuote = useRef(quoteSeq);
  useEffect(() => {
    if (quoteSeq && quoteSeq !== shownQuote.current) {
      field.current?.focus();
    }
    shownQuote.current = quoteSeq;
  }, [quoteSeq]);
  const { uploads, all: allUploads } = useUploads(draftKey);
  const mayBeCommand = /^[/／]/.test(content);
  const commands = useSlashCommands(room, mayBeCommand, {
    isThread: isReply,
    hasFiles: uploads.length > 0,
  });
  const attach = (added: readonly File[]) => {
    setFailure(allUploads.add(draftKey, roomId, added) ? null : t("composer.files"));
    field.current?.focus();
  };
  const form = useRef<HTMLFormElement>(null);
  const { recorderSlot, voiceButtonSlot, ...voice } = useVoiceMessage({
    draftKey,
    form,
    input: field,
    submit: () => void submit(),
    showError: setFailure,
  });
  const dropped = useRef(attach);
  dropped.current = attach;
  const over = useDroppedFiles(
    form,
    useCallback((added) => dropped.current(added), []),
  );
  useEffect(() => {
    // Autofocus only with a physical keyboard, because a phone would open its on-screen keyboard. A
    // thread that loads late must not take the rest of a sentence from the room's input, and another
    // application's page keeps its focus.
    const { activeElement } = document;
    const isTyping = lastTyped?.current?.element === activeElement && hasText(activeElement);
    if (hasKeyboard() && !isTyping && !isWorkingInList() && (isReply || !host.isEmbedded)) {
      field.current?.focus();
    }
  }, [isReply]);

  const write = (next: string) => {
    lastTyped = field;
    keep(next);
    setFailure(null);
    type(next !== "");
  };
  const length = codePoints(content);
  const shareable =
    (content.trim() !== "" || uploads.length > 0) &&
    uploads.every(({ failure }) => failure === undefined) &&
    length <= maxContent;
  const options = {
    quoteSeq,
    threadSeq: rootSeq,
    inRoom: inRoom && mayPost(room),
    ...(request ? { request } : confirm && { confirm }),
  };
  const schedule = () => setDialog("schedule");

  /** Sends the message or runs the slash command. */
  const submit = async () => {
    if (voice.isRecording) {
      voice.send();
      return;
    }
    if (!shareable || commands.isRunning) {
      return;
    }
    const outcome = mayBeCommand ? await commands.run(content) : ("message" as const);
    if (outcome === "message") {
      send();
    } else if (outcome === "done") {
      sent();
    } else if (outcome !== "kept") {
      setFailure(outcome.failure); // The draft is kept.
    }
  };

  const send = () => {
    if (waitS || hasEmptyCodeBlock(content)) {
      setFailure(waitS ? tooSoon : t("composer.emptyCode"));
      return; // The draft is kept.
    }
    if (uploads.length > MAX_FILES) {
      setFailure(t("composer.tooManyFiles")); // Two devices have added files.
      return;
    }
    try {
      if (uploads.length > 0) {
        sendQueueOf(chat).sendWithFiles(roomId, trimContent(content), options);
      } else {
        const isPlain = !quoteSeq && !isReply && !confirm && !request;
        sendQueueOf(chat).send(roomId, trimContent(content), ...(isPlain ? [] : [options]));
      }
      sent();
    } catch (error) {
      if (error instanceof OutboxFullError) {
        setFailure(t("composer.full"));
        return; // The draft is kept.
      }
      throw error;
    }
    type(false);
    dismissEnterHint();
  };

  const isEmpty = content === "" && uploads.length === 0;

  /** Threads send no typing indicator, because it would appear in the room. */
  const type = (isTyping: boolean) => {
    if (rootSeq === undefined) {
      chat.client.typing(roomId, isTyping);
    }
  };

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === "Tab" && event.shiftKey && focusLastMessage(event.target as HTMLElement)) {
      event.preventDefault(); // The controls in between are reached by tabbing forward from the messages.
    } else if (quoteSeq && event.key === "Escape") {
      event.preventDefault();
      endQuote();
    } else if (keyComboOf(event.nativeEvent) === "Mod+Z" && undoReplacement()) {
      event.preventDefault();
    }
  };

  return (
    <ComposerForm
      formRef={form}
      text={content}
      isEmpty={isEmpty && !voice.isRecording}
      onSubmit={() => {
        void submit();
        // A voice message must not open the on-screen keyboard.
        if (content !== "" || hasKeyboard()) {
          field.current?.focus();
        }
      }}
    >
      <Suspense>
        {hours && !isEmpty && canSchedule() && (
          <AfterHoursNote name={title} hours={hours} onSchedule={schedule} />
        )}
      </Suspense>
      {waitS !== undefined && <SlowModeNote id={slowModeId} seconds={waitS} />}
      <MessageInput
        room={room}
        field={field}
        text={content}
        commands={commands.known}
        readOnly={commands.isRunning}
        aria-label={isReply ? t("thread.reply") : t("composer.label", { name: title })}
        aria-describedby={waitS === undefined ? noteId : `${slowModeId} ${noteId}`}
        aria-invalid={length > maxContent}
        placeholder={isReply ? t("thread.write") : t("composer.placeholder", { name: title })}
        onChange={write}
        onBlockChange={setInBlock}
        onSubmit={submit}
        onAttach={attach}
        onKeyDown={onKeyDown}
        onBlur={() => type(false)}
        aboveSlot={
          <>
            <Suspense>
              {quoteSeq && <ComposerQuote roomId={roomId} seq={quoteSeq} onRemove={endQuote} />}
            </Suspense>
            <Suspense>
              {poll && (
                <ComposerPoll
                  onOpen={() => setDialog("poll")}
                  onRemove={() => {
                    discardPoll();
                    field.current?.focus();
                  }}
                />
              )}
            </Suspense>
            <Suspense>
              {request && (
                <ComposerRequest
                  request={request}
                  onOpen={() => setDialog(request.kind)}
                  onRemove={() => removeDetail("request")}
                />
              )}
            </Suspense>
            <Suspense>
              {uploads.length > 0 && (
                <ComposerFiles
                  uploads={uploads}
                  focusedFile={voice.stopped}
                  onRecordingDiscarded={voice.offerRestore}
                  onRemove={(upload) => {
                    allUploads.remove(draftKey, upload);
                    field.current?.focus();
                  }}
                />
              )}
            </Suspense>
            {recorderSlot}
          </>
        }
        beforeSlot={
          <LeadingButtons onAttach={attach}>
            {(chooseFiles) => (
              <ComposerMenu
                onAttach={chooseFiles}
                onOpen={setDialog}
                onNote={
                  isReply ? undefined : () => navigate({ page: "room", roomId, panel: "note" })
                }
                onConfirm={() => {
                  update({ confirm: true, request: undefined });
                  field.current?.focus();
                }}
              />
            )}
          </LeadingButtons>
        }
        afterSlot={
          <>
            {voiceButtonSlot}
            <SendButton
              disabled={!(shareable || voice.isRecording) || (!!waitS && !mayBeCommand)}
            />
          </>
        }
      />
      {isReply && mayPost(room) && (
        <Option
          label={t(room.roomType === "channel" ? "thread.inChannel" : "thread.inRoom")}
          checked={inRoom}
          onChange={(inRoom) => update({ inRoom })}
        />
      )}
      {confirm && !request && (
        <Option label={t("composer.confirm")} checked onChange={() => removeDetail("confirm")} />
      )}
      <ComposerNote
        id={noteId}
        isInBlock={isInBlock}
        error={failure}
        progress={commands.statusOf(content)}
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
            onClose={() => setDialog(undefined)}
          />
        )}
      </Suspense>
    </ComposerForm>
  );
}
