import { AtSign, Check, PanelRight, Reply } from "lucide-react";
import { type KeyboardEvent, memo, Suspense, useEffect, useRef, useSyncExternalStore } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { shallow } from "zustand/vanilla/shallow";
import { isNavigating, lastClicked } from "../../browser/inputMode";
import { useChat } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useServerList } from "../../chat/store/serverList";
import { findThread } from "../../chat/store/threads";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useToday } from "../../i18n/today";
import { LoadStatus } from "../../requests/LoadStatus";
import type { LoadState } from "../../requests/useLoad";
import { Button, IconButton } from "../../ui/Button";
import { cx } from "../../ui/classes";
import { isComposing } from "../../ui/composing";
import { Link } from "../../ui/Link";
import { lazyComponent } from "../../ui/lazy";
import { isShortcut, keyComboOf } from "../../ui/shortcuts";
import { ComposerArea } from "../composer/ComposerArea";
import { continueDraft, isStrayText } from "../composer/redirectTyping";
import { draftKeyOf } from "../drafts/draftKey";
import { draftsOf } from "../drafts/plugin";
import { GoToMessageContext } from "../messages/navigation";
import { CardMessages, type CardSlots } from "./CardMessages";
import { belongsTo, type Card, isUnread } from "./cards";
import { contentOf, previewsOf } from "./previews";
import { estimateBodyHeight } from "./useCardWindow";
import { useSwipe } from "./useSwipe";

const DeliveryWarnings = lazyComponent(() => import("../composer/DeliveryWarnings"));

export function cardElement(key: string | undefined): HTMLElement | null {
  return document.getElementById(`card-${key}`);
}

export type CardAction = "read" | "reply" | "endReply" | "open";

interface Props {
  readonly card: Card;
  readonly slots: CardSlots;
  readonly loading: LoadState;
  readonly onAction: (action: CardAction, card: Card, seq?: number) => void;
  /** The room's position when the user opened the card or began a reply. It shows their later messages. */
  readonly heldAtSeq: number | undefined;
  readonly isSelected: boolean;
  readonly isReplying: boolean;
  readonly isDismissible: boolean;
}

/** A room or thread with its first new messages, and a composer on demand. */
export const CardView = memo(function CardView(props: Props) {
  const { card, slots, loading, onAction, heldAtSeq, isReplying } = props;
  const { room, rootSeq } = card;
  const t = useT();
  const chat = useChat();
  const { userId } = chat.client;
  const id = `card-${card.key}`;
  const preview = useStore(previewsOf(chat).store, (all) => all.get(room.roomId));
  const { messages, hidden, isComplete } = contentOf(card, userId, preview);
  const replies = (preview?.messages ?? []).filter(
    (message) =>
      message.userId === userId &&
      message.seq > (heldAtSeq ?? message.seq) &&
      belongsTo(card, message) &&
      !messages.some(({ seq }) => seq === message.seq),
  );
  const isBlank = !isComplete && messages.every(({ seq }) => seq === rootSeq);
  const swipe = useSwipe(props.isDismissible ? () => onAction("read", card) : undefined);

  // A reply must not mark the replies that the card omits as read.
  const keptSeq = useServerList(chat.threads.list, (all) => {
    const thread = isReplying && rootSeq ? findThread(all, room.roomId, rootSeq) : undefined;
    const shown = messages.filter(({ seq }) => seq !== rootSeq && seq > (thread?.readSeq ?? 0));
    return thread && thread.unread > shown.length ? thread.readSeq : undefined;
  });
  useEffect(
    () =>
      rootSeq && keptSeq !== undefined
        ? chat.reads.keepThreadMarker(room.roomId, rootSeq, keptSeq)
        : undefined,
    [chat, room.roomId, rootSeq, keptSeq],
  );

  // "Quote and reply" on one of the card's messages needs the composer.
  const drafts = draftsOf(chat);
  const quoteSeq = useSyncExternalStore(
    drafts.subscribe,
    () => drafts.details(draftKeyOf(room.roomId, rootSeq)).quoteSeq,
  );
  const lastQuote = useRef(quoteSeq);
  useEffect(() => {
    if (
      quoteSeq !== lastQuote.current &&
      messages.some(({ seq }) => seq === quoteSeq) &&
      !document.activeElement?.closest("[data-part=panel]")
    ) {
      onAction("reply", card);
    }
    lastQuote.current = quoteSeq;
  });

  const replyOnTyping = ({ currentTarget, nativeEvent }: KeyboardEvent<HTMLElement>) => {
    const isForCard = isNavigating()
      ? !isShortcut(nativeEvent, "inInbox")
      : currentTarget.contains(lastClicked() ?? null);
    if (isForCard && isStrayText(nativeEvent)) {
      flushSync(() => onAction("reply", card)); // The composer must exist before the key is typed.
      continueDraft(currentTarget);
    }
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const { currentTarget, target, nativeEvent } = event;
    if (
      event.defaultPrevented ||
      isComposing(nativeEvent) ||
      !currentTarget.contains(target as Node)
    ) {
      return;
    }
    const key = keyComboOf(nativeEvent);
    const isOnCard = target === currentTarget;
    if (isOnCard && key === "Enter") {
      onAction("open", card);
    } else if (isOnCard && key === "ArrowDown") {
      currentTarget.querySelector("article")?.focus();
    } else if (!isOnCard && key === "Escape") {
      onAction("endReply", card);
    } else {
      return;
    }
    event.preventDefault();
  };

  return (
    <div className="relative">
      <div
        aria-hidden="true"
        className="absolute inset-px flex justify-between rounded-2xl bg-wash p-6 text-ink-soft"
      >
        <Check />
        <Check />
      </div>
      {/* biome-ignore lint/a11y/useSemanticElements: a card is not a group of form fields */}
      <div
        {...swipe}
        id={id}
        role="group"
        aria-labelledby={`${id}-title`}
        tabIndex={-1}
        onKeyDownCapture={replyOnTyping}
        onKeyDown={onKeyDown}
        className={cx(
          "relative touch-pan-y touch-pinch-zoom scroll-my-1.5 rounded-2xl border bg-paper -outline-offset-2",
          props.isSelected ? "border-edge" : "border-line",
        )}
      >
        <CardHeader
          {...props}
          id={`${id}-title`}
          timestamp={messages.find(({ seq }) => seq !== rootSeq)?.timestamp}
        />
        <div style={isBlank ? { minHeight: estimateBodyHeight(card) } : undefined}>
          <GoToMessageContext value={(_, seq) => onAction("open", card, seq)}>
            <CardMessages
              card={card}
              cardId={id}
              messages={[...messages, ...replies]}
              slots={slots}
            />
          </GoToMessageContext>
          {isBlank && <LoadStatus of={loading} />}
        </div>
        <div className="flex flex-wrap items-center gap-1 px-2 pt-1 pb-2">
          <Button
            kind="quiet"
            size="small"
            aria-expanded={isReplying}
            onClick={() => (isReplying ? onAction("endReply", card) : onAction("reply", card))}
          >
            <Reply size={16} aria-hidden="true" />
            <span>{t("inbox.reply")}</span>
          </Button>
          {hidden > 0 && !isBlank && (
            <Button kind="quiet" size="small" onClick={() => onAction("open", card)}>
              {t("inbox.showMore", { count: hidden })}
            </Button>
          )}
        </div>
        {isReplying && (
          <>
            <Suspense>
              <DeliveryWarnings room={room} {...(rootSeq && { rootSeq })} />
            </Suspense>
            <ComposerArea room={room} {...(rootSeq && { rootSeq })} />
          </>
        )}
      </div>
    </div>
  );
}, hasSameProps);

/** Each change of any room derives all cards again, so they are compared by value. */
function hasSameProps(before: Props, now: Props): boolean {
  const valuesOf = ({ card: { featured, mentions, ...card }, loading, ...rest }: Props) => ({
    ...rest,
    ...card,
    loading: loading.loading,
    failure: loading.failure,
    seqs: `${featured}/${mentions}`,
  });
  return shallow(valuesOf(before), valuesOf(now));
}

function CardHeader({
  card,
  onAction,
  isDismissible,
  id,
  timestamp,
}: Props & { readonly id: string; readonly timestamp: string | undefined }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const { room, rootSeq, unread, mentions, listed } = card;
  const title = useRoomTitle(room);
  const replies = listed?.seq === rootSeq ? listed?.replies?.count : undefined;
  const notes = [
    rootSeq && t("thread.title"),
    isUnread(card)
      ? t("inbox.unread", { count: Math.max(unread, mentions.length) })
      : replies && t("thread.replies", { count: replies }),
    timestamp && dates.brief(new Date(timestamp), today),
  ];
  return (
    <div className="flex items-center gap-1 py-1.5 pe-1.5 ps-4">
      <h2 id={id} className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2">
        <Link
          to={{ page: "room", roomId: room.roomId }}
          className="truncate text-sm leading-7 font-bold hover:underline"
        >
          <bdi translate="no">{title}</bdi>
        </Link>
        {mentions.length > 0 && <AtSign size={15} role="img" aria-label={t("inbox.mentioned")} />}
        <span className="text-fine text-ink-soft">{notes.filter(Boolean).join(" · ")}</span>
      </h2>
      <IconButton
        label={t("inbox.open")}
        onClick={() => onAction("open", card)}
        className="max-md:size-11"
      >
        <PanelRight size={18} strokeWidth={1.75} aria-hidden="true" />
      </IconButton>
      {isDismissible && (
        <IconButton
          label={t(isUnread(card) ? "inbox.markRead" : "inbox.dismiss")}
          onClick={() => onAction("read", card)}
          className="max-md:size-11"
        >
          <Check size={19} aria-hidden="true" />
        </IconButton>
      )}
    </div>
  );
}
