import type { Message, PollOption, Poll as PollState } from "@kodama/client";
import { AvatarStack, cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { Circle, CircleCheck, Square, SquareCheck } from "lucide-react";
import { useChat, useChatState } from "../../../chat/context";
import { useUsers } from "../../../chat/store/useUsers";
import { usePlainText } from "../../../content/useSummary";
import { renderInline } from "../../../markdown/inline";
import { parseInline } from "../../../markdown/parse";
import type { Inline } from "../../../markdown/tree";
import { showMessageDialog } from "../../messages/dialogs/openDialog";
import { useReactorNames } from "../../messages/Reactions";
import { useTranslation } from "../../translations/translations";
import { useOptimisticChoice } from "./useOptimisticChoice";

const NO_USERS: readonly string[] = [];

/** A poll's options and results. Selecting an option again withdraws the vote for it. */
export function Poll({
  message,
  poll,
  isReadOnly,
}: {
  readonly message: Message;
  readonly poll: PollState;
  readonly isReadOnly: boolean;
}) {
  const t = useT();
  const { changes } = useChat().client.api;
  const isMember = useChatState(({ rooms }) => rooms.has(message.roomId));
  const indexes = [...poll.options.keys()];
  const [chosen, choose] = useOptimisticChoice(
    indexes.filter((i) => poll.options[i]?.mine),
    (next) =>
      changes.vote(message.roomId, message.seq, next, {
        messageId: message.messageId,
        seenContent: message.content,
      }),
    "poll.failed",
  );
  const translation = useTranslation(message);
  const options = poll.options.map((option, i) => {
    const mine = chosen.includes(i);
    const count = option.count + Number(mine) - Number(option.mine ?? false);
    return { ...option, text: translation?.pollOptions?.[i] ?? option.text, mine, count };
  });
  const total = options.reduce((sum, { count }) => sum + count, 0);
  const toggle = (index: number) =>
    choose(
      indexes.filter((i) =>
        i === index ? !chosen.includes(i) : poll.multiple && chosen.includes(i),
      ),
    );
  const notes = [
    t("poll.votes", { count: total }),
    poll.anonymous && t("poll.anonymous"),
    poll.multiple && t("poll.multiple"),
    poll.closed && t("poll.closed"),
  ];
  return (
    <fieldset aria-label={t("poll.title")} className="grid min-w-0 grid-cols-1 gap-1.25">
      {options.map((option, index) => (
        <Option
          // biome-ignore lint/suspicious/noArrayIndexKey: a poll's options never change
          key={index}
          option={option}
          poll={poll}
          lang={translation?.pollOptions && translation.language}
          share={option.count / (total || 1)}
          onToggle={isReadOnly || poll.closed ? undefined : () => toggle(index)}
        />
      ))}
      <div className="flex min-h-7 flex-wrap items-center justify-between gap-x-3">
        <p className="text-fine text-ink-faint">{notes.filter(Boolean).join(" · ")}</p>
        {isMember && !poll.anonymous && total > 0 && (
          <button
            type="button"
            onClick={() => showMessageDialog("voters", message)}
            className="min-h-7 rounded-md text-fine font-semibold text-accent-text select-none hover:underline"
          >
            {t("poll.voters.show")}
          </button>
        )}
      </div>
    </fieldset>
  );
}

function Option({
  option,
  poll,
  lang,
  share,
  onToggle,
}: {
  readonly option: PollOption;
  readonly poll: PollState;
  /** Set for a translation. */
  readonly lang: string | undefined;
  /** The option's share of all votes, from 0 to 1. */
  readonly share: number;
  /** Undefined if the user cannot vote. */
  readonly onToggle: (() => void) | undefined;
}) {
  const t = useT();
  const { count, mine = false, userIds = NO_USERS } = option;
  const text = usePlainText(option.text);
  // A button cannot contain links, so they follow it.
  const links = linksIn(parseInline(option.text, []));
  const users = useUsers(userIds);
  const names = useReactorNames({ count, mine }, users);
  const [Unchecked, Checked] = poll.multiple ? [Square, SquareCheck] : [Circle, CircleCheck];
  const Icon = mine ? Checked : Unchecked;
  return (
    <>
      <button
        type="button"
        aria-pressed={mine}
        aria-disabled={!onToggle}
        title={poll.anonymous ? undefined : names}
        onClick={onToggle}
        className={cx(
          "relative isolate flex min-h-11 items-center gap-2.5 overflow-hidden rounded-lg border bg-raise px-2.5 py-1 text-start text-sm md:min-h-9",
          mine ? "border-ink" : "border-line",
          onToggle ? "hover:border-ink-faint" : "cursor-default",
        )}
      >
        <span
          className="absolute inset-y-0 inset-s-0 -z-1 bg-press"
          style={{ width: `${share * 100}%` }}
        />
        <Icon
          size={16}
          aria-hidden="true"
          className={cx("shrink-0", !mine && (onToggle ? "text-ink-faint" : "invisible"))}
        />
        <span className="sr-only select-none">{t("poll.option", { text, count })}</span>
        <bdi
          aria-hidden="true"
          lang={lang}
          dir={textDirection(option.text, text)}
          className="min-w-0 flex-1 wrap-anywhere"
        >
          {text}
        </bdi>
        <AvatarStack users={users} />
        <span aria-hidden="true" className="tabular text-fine text-ink-soft">
          {count}
        </span>
      </button>
      {links.length > 0 && (
        <p
          data-prose
          className="flex flex-wrap gap-x-3 ps-9 text-fine leading-6 wrap-anywhere text-accent-text"
        >
          {links.map(renderInline)}
        </p>
      )}
    </>
  );
}

function linksIn(nodes: readonly Inline[]): readonly Inline[] {
  return nodes.flatMap((node) =>
    node.kind === "link" ? [node] : "children" in node ? linksIn(node.children) : [],
  );
}
