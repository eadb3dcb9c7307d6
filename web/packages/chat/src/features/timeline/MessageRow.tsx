import type { Member } from "@kodama/client";
import { Avatar, cx, lazyComponent, userColor } from "@kodama/ui";
import { host } from "@kodama/ui/browser";
import { useDates, useT } from "@kodama/ui/i18n";
import { memo, type ReactNode, Suspense, useContext, useId, useState } from "react";
import { useIsHiddenByBlock } from "../../chat/context";
import { hasGroupMention } from "../../chat/store/mentions";
import { useName } from "../../chat/store/names";
import { useHasTranslationChoice } from "../translations/translations";
import { opensProfile, ProfileButton } from "../users/ProfileButton";
import { AccountBadge, StatusBadge } from "../users/UserBadges";
import { deliveryOf } from "./bubble";
import { CollapsedMessage } from "./CollapsedMessage";
import { DeliveryIndicator, useAckedWhileMounted } from "./DeliveryIndicator";
import { MentionSensor } from "./MentionSensor";
import { MessageContent } from "./MessageContent";
import { ReadBy } from "./ReadBy";
import type { RowLayout } from "./rowLayout";
import type { BubbleRow } from "./rows";
import { DiskFullNotice, SendFailure } from "./SendFailure";
import { MessageSlotsContext } from "./slots";
import { useIsMention } from "./useMentions";

const DELIVERY_KEYS = {
  queued: "message.queued",
  acked: "message.acked",
  read: "message.read",
  refused: "message.refused",
} as const;

const Embeds = lazyComponent(() => import("./embeds/Embeds"));
const TranslationLine = lazyComponent(() => import("../translations/TranslationLine"));

export interface MessageRowProps {
  readonly row: BubbleRow;
  readonly layout: RowLayout;
  /** Whether another user has read the message. */
  readonly isRead: boolean;
  /** The members whose read marker is at this message. */
  readonly readers: readonly Member[];
  /** Whether this is the user's latest message. */
  readonly isNewest: boolean;
  /** Whether the message awaits the user's reply. */
  readonly awaitsReply?: boolean | undefined;
}

/** One message within a group of consecutive messages by the same author. */
export const MessageRow = memo(function MessageRow(props: MessageRowProps) {
  const { row, layout, isRead, isNewest } = props;
  const t = useT();
  const name = useName(row.bubble.userId);
  const delivery = row.mine ? deliveryOf(row.bubble, isRead) : null;
  const answered = useAckedWhileMounted(delivery) && isNewest;
  const textId = useId();
  const { message } = row.bubble;
  const isMention = useIsMention(message);
  const [isRevealed, setRevealed] = useState(false);
  // A blocked direct room stays readable.
  const isCollapsed = useIsHiddenByBlock(message) && layout !== "direct" && !isRevealed;
  const Layout = layout === "column" ? ColumnLayout : BubbleLayout;
  return (
    <article
      {...userColor(row.bubble.userId)}
      aria-label={name}
      aria-describedby={textId}
      data-seq={row.bubble.seq}
      data-own={row.mine || undefined}
      // Focusable for arrow key navigation.
      tabIndex={-1}
      className="group relative rounded-lg pointer-coarse:select-none"
    >
      {isCollapsed ? (
        <CollapsedMessage id={textId} onShow={() => setRevealed(true)} />
      ) : (
        <Layout
          {...props}
          // The message that names the author may still be collapsed.
          row={isRevealed ? { ...row, first: true } : row}
          isMention={isMention}
          name={name}
          textId={textId}
          answered={answered}
          deliverySlot={
            isNewest &&
            delivery && (
              <DeliveryIndicator delivery={delivery} animates={answered && layout === "column"} />
            )
          }
        />
      )}
      {message && (isMention || hasGroupMention(message)) && <MentionSensor message={message} />}
      {delivery === "queued" && row.bubble.pending?.busyReason === "disk_full" && (
        <DiskFullNotice className={layout === "column" ? "ps-14" : "text-end"} />
      )}
      {delivery === "refused" && row.bubble.pending && (
        <SendFailure
          entry={row.bubble.pending}
          className={layout === "column" ? "ps-14" : "justify-end"}
        />
      )}
      {delivery && (
        <span data-testid="delivery" data-delivery={delivery} className="sr-only">
          {t(DELIVERY_KEYS[delivery])}
        </span>
      )}
    </article>
  );
});

interface LayoutProps extends MessageRowProps {
  readonly name: string;
  readonly textId: string;
  readonly isMention: boolean;
  /** Whether the server has just acknowledged the message. */
  readonly answered: boolean;
  readonly deliverySlot: ReactNode;
}

/**
 * The column layout: the avatar and name head each group of messages. A message that mentions the
 * user is tinted in its author's colour.
 */
function ColumnLayout({
  row,
  name,
  textId,
  readers,
  deliverySlot,
  awaitsReply,
  isMention,
}: LayoutProps) {
  const { bubble, first } = row;
  return (
    <div
      className={cx(
        "grid grid-cols-[2.25rem_minmax(0,1fr)] gap-x-3 rounded-lg pe-14 ps-2",
        isMention ? "bg-tint/60" : "hover:bg-wash",
        first ? "pt-1.75" : "pt-0.5",
        row.last ? "pb-1.75" : "pb-0.5",
      )}
    >
      {first ? (
        <span {...opensProfile(bubble.userId)} className="mt-0.5 flex cursor-pointer self-start">
          <Avatar id={bubble.userId} name={name} />
        </span>
      ) : (
        <Time
          at={bubble.at}
          narrow
          className="self-start pt-1 text-end opacity-0 group-focus-within:opacity-100 group-hover:opacity-100"
        />
      )}
      <div className="min-w-0">
        {first && (
          <p className="mb-px flex items-baseline gap-2 leading-5">
            <Name userId={bubble.userId} name={name} className="text-sm" />
            <StatusBadge userId={bubble.userId} />
            <Time at={bubble.at} />
            <Edited row={row} />
          </p>
        )}
        <MessageContext row={row} className="items-start" />
        <MessageContent
          row={row}
          isMention={isMention}
          id={textId}
          className="w-fit max-w-full leading-6"
        />
        <Footer row={row} awaitsReply={awaitsReply} />
        {!first && <Edited row={row} />}
      </div>
      <span className="absolute inset-e-2 bottom-2 flex">
        {readers.length > 0 ? <ReadBy readers={readers} /> : deliverySlot}
      </span>
    </div>
  );
}

/** The bubble layout: the user's messages on the right, and all others on the left. */
function BubbleLayout(props: LayoutProps) {
  const { row, layout, name, textId, isRead, readers, answered, deliverySlot, awaitsReply } = props;
  const t = useT();
  const { bubble, first, mine } = row;
  const seen = layout === "direct" && mine && isRead && readers.length > 0;
  return (
    <div className={cx("px-2", first ? "pt-1.5" : "pt-0.5", row.last ? "pb-1" : "pb-0.5")}>
      {first && !mine && layout === "group" && (
        <p className="mb-0.5 flex items-baseline gap-1.5 ps-10 leading-4.5">
          <Name userId={bubble.userId} name={name} className="text-fine" />
          <AccountBadge userId={row.bubble.userId} />
        </p>
      )}
      <MessageContext row={row} className={mine ? "items-end ps-16" : "items-start pe-16 ps-10"} />
      <div className={cx("flex items-end gap-2", mine && "flex-row-reverse")}>
        {!mine && (
          <span
            {...(first && opensProfile(bubble.userId))}
            className="w-8 shrink-0 cursor-pointer self-start"
          >
            {first && <Avatar id={bubble.userId} name={name} size="bubble" />}
          </span>
        )}
        <div
          className={cx(
            "relative min-w-0",
            mine ? "max-w-[min(34rem,calc(100%-4rem))]" : "max-w-[min(34rem,calc(100%-6.25rem))]",
          )}
        >
          <MessageContent
            row={row}
            isMention={props.isMention}
            id={textId}
            className={cx(
              "rounded-bubble bg-tint px-3.25 py-1.75 leading-[1.4375rem]",
              mine && "rounded-ee-[0.3125rem]",
              !mine && first && layout === "group" && "rounded-ss-[0.3125rem]",
            )}
          />
          {answered && (
            <span aria-hidden="true" className="echo-rings inset-0 size-auto rounded-bubble" />
          )}
        </div>
        <span className={cx("flex shrink-0 flex-col text-xs leading-snug", mine && "items-end")}>
          {seen ? (
            <span className="font-semibold text-ink-soft">{t("message.read")}</span>
          ) : (
            deliverySlot
          )}
          <Edited row={row} />
          {row.showTime && <Time at={bubble.at} className="pb-0.75" />}
        </span>
      </div>
      <div className={mine ? "flex flex-col items-end ps-16" : "ps-10"}>
        <Footer row={row} awaitsReply={awaitsReply} />
      </div>
      {layout === "group" && readers.length > 0 && (
        <span className="mt-1 flex justify-end">
          <ReadBy readers={readers} />
        </span>
      )}
    </div>
  );
}

/** The context above a message: its thread and the message it quotes. */
function MessageContext({
  row,
  className,
}: {
  readonly row: BubbleRow;
  readonly className?: string | undefined;
}) {
  const slots = useContext(MessageSlotsContext);
  const { message, pending } = row.bubble;
  const { roomId = "", quoteSeq, threadSeq } = message ?? pending ?? {};
  return quoteSeq === undefined && threadSeq === undefined ? null : (
    <div className={cx("flex flex-col", className)}>
      {threadSeq !== undefined && <slots.Thread roomId={roomId} rootSeq={threadSeq} />}
      {quoteSeq !== undefined && <slots.Quote roomId={roomId} seq={quoteSeq} />}
    </div>
  );
}

function Footer({ row, awaitsReply = false }: Pick<MessageRowProps, "row" | "awaitsReply">) {
  const slots = useContext(MessageSlotsContext);
  const { message } = row.bubble;
  const hasTranslationChoice = useHasTranslationChoice(message);
  if (message === undefined) {
    return null;
  }
  const hasEmbeds =
    message.poll ||
    message.confirmations ||
    message.request ||
    message.links ||
    message.content.includes(host.origin);
  return (
    <>
      {hasTranslationChoice && (
        <Suspense>
          <TranslationLine message={message} />
        </Suspense>
      )}
      {hasEmbeds && (
        <Suspense>
          <Embeds message={message} />
        </Suspense>
      )}
      <slots.Footer message={message} awaitsReply={awaitsReply} />
    </>
  );
}

function Edited({ row }: { readonly row: BubbleRow }) {
  const t = useT();
  const { editedAt, note } = row.bubble.message ?? {};
  return editedAt === undefined || note ? null : (
    <span className="shrink-0 text-xs whitespace-nowrap text-ink-faint">{t("message.edited")}</span>
  );
}

function Name({
  userId,
  name,
  className,
}: {
  readonly userId: string;
  readonly name: string;
  readonly className: string;
}) {
  return (
    <ProfileButton
      userId={userId}
      className={cx(
        "truncate font-semibold text-name select-text hover:underline print:block!",
        className,
      )}
    >
      <bdi translate="no">{name}</bdi>
    </ProfileButton>
  );
}

/** `narrow` leaves out AM and PM, which do not fit under an avatar. */
function Time({
  at,
  narrow,
  className,
}: {
  readonly at: Date;
  readonly narrow?: boolean;
  readonly className?: string;
}) {
  const dates = useDates();
  return (
    <time
      dateTime={at.toISOString()}
      title={dates.full(at)}
      className={cx("tabular shrink-0 text-xs whitespace-nowrap text-ink-faint", className)}
    >
      {narrow ? dates.time(at).replace(/\s\D+$/u, "") : dates.time(at)}
    </time>
  );
}
