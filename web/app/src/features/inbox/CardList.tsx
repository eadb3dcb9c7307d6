import {
  type ReactNode,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { startNavigating } from "../../browser/inputMode";
import { useChat, useChatState } from "../../chat/context";
import { markRead } from "../../chat/store/markAsRead";
import { useT } from "../../i18n/i18n";
import { useLoad } from "../../requests/useLoad";
import type { CardSlots } from "./CardMessages";
import { type CardAction, CardView, cardElement } from "./CardView";
import { type Card, inSeenOrder, isUnread, positionsOf, withHeld } from "./cards";
import { contextOf, openContext } from "./context";
import { useInboxKeys } from "./keys";
import { MAX_RANGES, previewsOf } from "./previews";
import type { CardFilter } from "./useCards";
import { useCardWindow } from "./useCardWindow";
import { useVisit } from "./visit";

interface Props {
  readonly filter: CardFilter;
  readonly cards: readonly Card[];
  readonly hasPanel: boolean;
  readonly slots: CardSlots;
  readonly emptySlot: ReactNode;
  readonly footerSlot: ReactNode;
}

/** The scrolling list of cards, with its selection and keys. */
export function CardList({ filter, cards: listed, hasPanel, slots, emptySlot, footerSlot }: Props) {
  const t = useT();
  const chat = useChat();
  const visit = useVisit(filter, hasPanel);
  const { cards, held, hold, release } = useHeldCards(
    listed,
    filter === "mentions" ? undefined : visit.seen,
  );
  const { selected, select, focus } = useSelection(hasPanel);
  const [replying, setReplying] = useState<string>();
  const { scroller, virtualizer, items, startIndex, endIndex } = useCardWindow(cards, visit, [
    selected,
    replying,
  ]);
  const loading = usePreviews(
    items.flatMap(({ index }) => cards[index] ?? []),
    cards.slice(endIndex + 2, endIndex + MAX_RANGES),
  );

  /** Keys act on the selected card, or on the first visible one if that is out of view. */
  const currentIndex = () => {
    const { top = 0, bottom = 0 } = scroller.current?.getBoundingClientRect() ?? {};
    const box = cardElement(selected)?.getBoundingClientRect();
    return box && box.bottom > top && box.top < bottom
      ? cards.findIndex(({ key }) => key === selected)
      : undefined;
  };
  const actions = {
    read(card: Card) {
      const index = cards.findIndex(({ key }) => key === card.key);
      release(card);
      setReplying((key) => (key === card.key ? undefined : key));
      focus((cards[index + 1] ?? (filter === "all" ? cards[index - 1] : card))?.key);
      if (isUnread(card)) {
        void markRead(chat, [positionsOf(card)], () => focus(card.key));
      }
    },
    reply(card: Card) {
      hold(card);
      setReplying(card.key);
      cardElement(card.key)?.querySelector<HTMLElement>("[data-composer] textarea")?.focus();
    },
    endReply(card: Card) {
      setReplying(undefined);
      focus(card.key);
    },
    open(card: Card, seq?: number) {
      hold(card);
      select(card.key);
      openContext(contextOf(card, seq));
    },
  };
  const latest = useRef(actions);
  latest.current = actions;
  const onAction = useCallback(
    (action: CardAction, card: Card, seq?: number) => latest.current[action](card, seq),
    [],
  );
  const move = (step: number) => {
    startNavigating();
    const card = cards[(currentIndex() ?? startIndex - step) + step];
    return card && focus(card.key);
  };
  const act = (action: (card: Card) => void) => {
    const card = cards[currentIndex() ?? startIndex];
    return card && action(card);
  };
  // On a message, R reacts. On the user's own message, E edits.
  const message = () => document.activeElement?.closest("article");
  useInboxKeys({
    nextCard: () => move(1),
    previousCard: () => move(-1),
    readCard: ({ repeat }) =>
      !repeat && !message()?.querySelector("[data-delivery]") && act(actions.read),
    replyToCard: () => !message() && act(actions.reply),
    openCard: () => act(actions.open),
  });

  return (
    <div
      ref={scroller}
      data-scroller
      className="quiet-scroll min-h-0 flex-1 overflow-x-hidden overflow-y-auto px-2 pb-10 [overflow-anchor:none] md:px-5"
    >
      {cards.length === 0 ? (
        emptySlot
      ) : (
        <ul
          aria-label={t(`inbox.${filter}`)}
          style={{ height: virtualizer.getTotalSize() }}
          className="relative mx-auto max-w-column"
        >
          {items.map(({ index, start }) => {
            const card = cards[index] as Card;
            return (
              <li
                key={card.key}
                ref={virtualizer.measureElement}
                data-index={index}
                aria-posinset={index + 1}
                aria-setsize={cards.length}
                onFocus={() => select(card.key)}
                style={{ top: start }}
                className="absolute inset-x-0 py-1.5"
              >
                <CardView
                  card={card}
                  slots={slots}
                  loading={loading}
                  onAction={onAction}
                  heldAtSeq={held.get(card.key)?.room.lastSeq}
                  isSelected={card.key === selected}
                  isReplying={card.key === replying}
                  isDismissible={filter === "all" || isUnread(card)}
                />
              </li>
            );
          })}
        </ul>
      )}
      {footerSlot}
    </div>
  );
}

/** A card that the user has opened or replied to is held: it stays until the user dismisses it. */
function useHeldCards(listed: readonly Card[], seen: ReadonlySet<string> | undefined) {
  const previews = previewsOf(useChat());
  const rooms = useChatState((state) => state.rooms);
  const [held, setHeld] = useState<ReadonlyMap<string, Card>>(new Map());
  return {
    held,
    cards: useMemo(
      () => (seen ? inSeenOrder(withHeld(listed, held, rooms), seen) : listed),
      [listed, held, rooms, seen],
    ),
    hold(card: Card) {
      if (card.listed) {
        previews.add(card.listed); // A reply replaces the room's last message.
      }
      setHeld((all) => new Map([[card.key, card], ...all]));
    },
    release: (card: Card) =>
      setHeld((all) => new Map([...all].filter(([key]) => key !== card.key))),
  };
}

function useSelection(hasPanel: boolean) {
  const [selection, setSelection] = useState<{ key?: string | undefined; takesFocus?: true }>({});
  const hadPanel = useRef(hasPanel);
  useLayoutEffect(() => {
    if (selection.takesFocus) {
      const card = cardElement(selection.key);
      (card ?? document.getElementById("main"))?.focus({ preventScroll: true });
      card?.scrollIntoView({ block: "nearest" });
    }
  }, [selection]);
  useEffect(() => {
    if (hadPanel.current && !hasPanel) {
      cardElement(selection.key)?.focus({ preventScroll: true });
    }
    hadPanel.current = hasPanel;
  });
  return {
    selected: selection.key,
    select: (key: string) => setSelection((before) => (before.key === key ? before : { key })),
    focus: (key: string | undefined) => setSelection({ key, takesFocus: true }),
  };
}

/** Loads the messages of the rendered cards, and in the same request those of the next ones. */
function usePreviews(rendered: readonly Card[], ahead: readonly Card[]) {
  const previews = previewsOf(useChat());
  const missing = useStore(previews.store, () =>
    rendered
      .filter((card) => previews.isMissing(card))
      .map(({ key, afterSeq, lastSeq, featured }) => [key, afterSeq, lastSeq, featured])
      .join(),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: `missing` identifies the request
  return useLoad((signal) => previews.load(rendered, ahead, signal), [previews, missing], {
    enabled: missing !== "",
    refresh: false,
  });
}
