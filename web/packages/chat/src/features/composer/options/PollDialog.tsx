import type { DraftPoll } from "@kodama/client";
import { Button, Field, isComposing } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useChat, useChatState } from "../../../chat/context";
import { sendQueueOf } from "../../attachments/plugin";
import { draftKeyOf } from "../../drafts/draftKey";
import { NO_OPTIONS } from "../../drafts/drafts";
import { useStoredDraft } from "../../drafts/hooks";
import { draftsOf } from "../../drafts/plugin";
import { sanitizeText } from "../../drafts/sanitize";
import { codePoints } from "../../input/content";
import { MessageField } from "../../input/MessageField";
import { canSchedule } from "../../scheduled/canSchedule";
import { ScheduleDialog } from "../../scheduled/ScheduleDialog";
import { scheduleMessage, type When } from "../../scheduled/scheduleMessage";
import { Option } from "../Option";
import { SlowModeNote, useSlowMode } from "../SlowMode";
import type { DraftDialogProps } from "./types";

const MAX_OPTIONS = 20;
const MAX_OPTION_LENGTH = 100;

const EMPTY: DraftPoll = { options: ["", ""], multiple: false, anonymous: false };

/** Sends a poll through the outbox, or schedules it. Blank options are left out. */
export function PollDialog({ room, content, options, onClose }: DraftDialogProps) {
  const t = useT();
  const chat = useChat();
  const maxContent = useChatState((state) => state.maxContent);
  const waitS = useSlowMode(room);
  const list = useRef<HTMLDivElement>(null);
  const draftKey = draftKeyOf(room.roomId, options.threadSeq);
  const drafts = draftsOf(chat);
  const { poll = EMPTY } = useStoredDraft(draftKey);
  const [isScheduling, setScheduling] = useState(false);
  const change = (part: Partial<DraftPoll>) =>
    drafts.update(draftKey, { poll: { ...poll, ...part } });
  // Until the user edits it, the question is the composer's text.
  const { question = content, multiple, anonymous } = poll;
  const texts = poll.options.map((text) =>
    sanitizeText(text)
      .replace(/[\t\n]/g, " ")
      .trim(),
  );
  const filled = texts.filter(Boolean);
  const tooLong = (text: string, max: number) =>
    codePoints(text) > max ? t("composer.tooLong", { count: codePoints(text) - max }) : undefined;
  const errors = texts.map((text, index) =>
    text && texts.indexOf(text) < index ? t("newPoll.duplicate") : tooLong(text, MAX_OPTION_LENGTH),
  );
  const questionError =
    filled.length > MAX_OPTIONS ? t("newPoll.tooMany") : tooLong(question, maxContent);
  const isComplete =
    !!question.trim() && filled.length > 1 && ![questionError, ...errors].some(Boolean);

  const focusOption = (index: number) => {
    if (index === texts.length && index < MAX_OPTIONS) {
      flushSync(() => change({ options: [...poll.options, ""] }));
    }
    list.current?.querySelectorAll("input")[index]?.focus();
  };
  const text = sanitizeText(question).trim();
  const fields = { ...options, poll: { options: filled, multiple, anonymous } };
  const clearDraft = () => {
    drafts.update(draftKey, { ...NO_OPTIONS, poll: undefined });
    drafts.sent(draftKey, question);
  };
  const send = async () => {
    sendQueueOf(chat).send(room.roomId, text, fields);
    clearDraft();
  };
  const schedule = async (when: When) => {
    await scheduleMessage(chat, { ...fields, roomId: room.roomId, content: text }, when);
    clearDraft();
    onClose();
  };

  if (isScheduling) {
    return (
      <ScheduleDialog
        title={t("composer.later")}
        action={t("scheduled.action")}
        onSubmit={schedule}
        onClose={() => setScheduling(false)}
      />
    );
  }
  return (
    <FormDialog
      keepsInput
      title={t("composer.poll")}
      action={t("composer.send")}
      isValid={isComplete && !waitS}
      onSubmit={send}
      onClose={onClose}
    >
      <MessageField
        data-autofocus
        room={room}
        label={t("newPoll.question")}
        text={question}
        error={questionError}
        onChange={(typed) => change({ question: typed })}
      />
      <div ref={list} className="space-y-3">
        {poll.options.map((text, index) => (
          <Field
            // biome-ignore lint/suspicious/noArrayIndexKey: options are only appended
            key={index}
            label={t("newPoll.option", { number: index + 1 })}
            dir={textDirection(text)}
            autoComplete="off"
            enterKeyHint="next"
            value={text}
            error={errors[index]}
            onChange={({ target }) => change({ options: poll.options.with(index, target.value) })}
            onKeyDown={(event) => {
              // Options cannot be changed later, so Enter must not send an unfinished poll.
              if (event.key === "Enter" && !isComposing(event.nativeEvent)) {
                event.preventDefault();
                focusOption(index + 1);
              }
            }}
          />
        ))}
        <Button
          size="small"
          disabled={texts.length >= MAX_OPTIONS}
          onClick={() => focusOption(texts.length)}
        >
          {t("newPoll.add")}
        </Button>
      </div>
      <div>
        <Option
          label={t("newPoll.multiple")}
          checked={multiple}
          onChange={(multiple) => change({ multiple })}
        />
        <Option
          label={t("newPoll.anonymous")}
          checked={anonymous}
          onChange={(anonymous) => change({ anonymous })}
        />
      </div>
      {canSchedule() && (
        <Button size="small" disabled={!isComplete} onClick={() => setScheduling(true)}>
          {t("composer.later")}
        </Button>
      )}
      {!!waitS && <SlowModeNote seconds={waitS} />}
    </FormDialog>
  );
}
