import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useChat, useChatState } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";
import { useDates } from "../../../i18n/dates";
import { useT } from "../../../i18n/i18n";
import { FormDialog } from "../../../requests/FormDialog";
import TimeDialog from "../../../requests/TimeDialog";
import { Button } from "../../../ui/Button";
import { isComposing } from "../../../ui/composing";
import { Field } from "../../../ui/Field";
import { TextAreaField } from "../../../ui/TextAreaField";
import { draftsOf } from "../../drafts/plugin";
import { draftKeyOf } from "../../drafts/quoting";
import { sanitizeText } from "../../drafts/sanitize";
import { scheduleMessage } from "../../scheduled/scheduleMessage";
import { codePoints } from "../content";
import { Option } from "../Option";
import { SlowModeNote, useSlowMode } from "../SlowMode";
import type { DraftDialogProps } from "./types";

const MAX_OPTIONS = 20;
const MAX_OPTION_LENGTH = 100;

interface PollDraft {
  /** Until the user edits it, the question is the composer's text. */
  readonly question?: string;
  readonly options: readonly string[];
  readonly multiple: boolean;
  readonly anonymous: boolean;
}

const EMPTY: PollDraft = { options: ["", ""], multiple: false, anonymous: false };

/** Keeps unsent polls while their dialog is closed, by draft key. */
const pollDraftsOf = perChat(() => new Map<string, PollDraft>());

/** Sends a poll through the outbox, or schedules it. Blank options are left out. */
export function PollDialog({ room, content, options, onSent, onClose }: DraftDialogProps) {
  const t = useT();
  const dates = useDates();
  const chat = useChat();
  const maxContent = useChatState((state) => state.maxContent);
  const waitS = useSlowMode(room);
  const list = useRef<HTMLDivElement>(null);
  const draftKey = draftKeyOf(room.roomId, options.threadSeq);
  const [poll, setPoll] = useState(pollDraftsOf(chat).get(draftKey) ?? EMPTY);
  const [isScheduling, setScheduling] = useState(false);
  const change = (part: Partial<PollDraft>) => {
    setPoll({ ...poll, ...part });
    pollDraftsOf(chat).set(draftKey, { ...poll, ...part });
  };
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
  const questionError = tooLong(question, maxContent);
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
    pollDraftsOf(chat).delete(draftKey);
    // The user can close the dialog during the request and go on writing.
    if (question.includes(sanitizeText(draftsOf(chat).peek(draftKey)).trim())) {
      draftsOf(chat).discard(draftKey, content);
    }
    onSent();
  };
  const send = async () => {
    chat.client.send(room.roomId, text, fields);
    clearDraft();
  };
  const schedule = async (at: Date) => {
    const { state } = await scheduleMessage(
      chat,
      { ...fields, roomId: room.roomId, content: text },
      at,
    );
    clearDraft();
    onClose();
    chat.notify(
      state === "sent" ? t("scheduled.sent") : t("scheduled.done", { when: dates.dateTime(at) }),
    );
  };

  if (isScheduling) {
    return (
      <TimeDialog
        title={t("composer.later")}
        action={t("scheduled.action")}
        onSubmit={schedule}
        onClose={() => setScheduling(false)}
      />
    );
  }
  return (
    <FormDialog
      title={t("composer.poll")}
      action={t("composer.send")}
      isValid={isComplete && !waitS}
      onSubmit={send}
      onClose={onClose}
    >
      <TextAreaField
        data-autofocus
        rows={2}
        label={t("newPoll.question")}
        value={question}
        error={questionError}
        onChange={({ target }) => change({ question: target.value })}
      />
      <div ref={list} className="space-y-3">
        {poll.options.map((text, index) => (
          <Field
            // biome-ignore lint/suspicious/noArrayIndexKey: options are only appended
            key={index}
            label={t("newPoll.option", { number: index + 1 })}
            dir="auto"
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
      <Button size="small" disabled={!isComplete} onClick={() => setScheduling(true)}>
        {t("composer.later")}
      </Button>
      {!!waitS && <SlowModeNote seconds={waitS} />}
    </FormDialog>
  );
}
