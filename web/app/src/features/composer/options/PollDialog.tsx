import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useChat, useChatState } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";
import { useT } from "../../../i18n/i18n";
import { FormDialog } from "../../../requests/FormDialog";
import { Button } from "../../../ui/Button";
import { isComposing } from "../../../ui/composing";
import { Field } from "../../../ui/Field";
import { TextAreaField } from "../../../ui/TextAreaField";
import { draftsOf } from "../../drafts/plugin";
import { draftKeyOf } from "../../drafts/quoting";
import { sanitizeText } from "../../drafts/sanitize";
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

/** Sends a poll through the outbox. Blank options are left out. */
export function PollDialog({ room, content, options, onSent, onClose }: DraftDialogProps) {
  const t = useT();
  const chat = useChat();
  const maxContent = useChatState((state) => state.maxContent);
  const waitS = useSlowMode(room);
  const list = useRef<HTMLDivElement>(null);
  const draftKey = draftKeyOf(room.roomId, options.threadSeq);
  const [poll, setPoll] = useState(pollDraftsOf(chat).get(draftKey) ?? EMPTY);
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

  const focusOption = (index: number) => {
    if (index === texts.length && index < MAX_OPTIONS) {
      flushSync(() => change({ options: [...poll.options, ""] }));
    }
    list.current?.querySelectorAll("input")[index]?.focus();
  };
  const send = async () => {
    chat.client.send(room.roomId, sanitizeText(question).trim(), {
      ...options,
      poll: { options: filled, multiple, anonymous },
    });
    pollDraftsOf(chat).delete(draftKey);
    if (question.includes(content.trim())) {
      draftsOf(chat).discard(draftKey, content);
    }
    onSent();
  };

  return (
    <FormDialog
      title={t("composer.poll")}
      action={t("composer.send")}
      isValid={
        !!question.trim() && filled.length > 1 && ![questionError, waitS, ...errors].some(Boolean)
      }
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
      {!!waitS && <SlowModeNote seconds={waitS} />}
    </FormDialog>
  );
}
