import { rememberUnread, rememberView, resumeReading, useChat } from "@kodama/chat";
import {
  contextOf,
  isNavigating,
  isWithin,
  parseRoute,
  pathOf,
  type RoomRoute,
  readStorage,
  startNavigating,
  useWidth,
  writeStorage,
} from "@kodama/ui/browser";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { currentAddress, previousPath } from "../../browser/history";
import { navigate, previousRoute } from "../../browser/router";

/** A row of the list, and the conversation that it opens. */
export interface Item {
  readonly key: string;
  readonly to: RoomRoute;
}

/** Set while the user works in the list by keyboard, so that a reload or Back resumes that. */
const KEYBOARD_KEY = "kodama.listKeyboard";

/** The room or thread beside the list. */
export const CONVERSATION = "[data-conversation], [data-part=panel]";

function rememberKeyboardUse(event: Event): void {
  if (isWithin(event, `[data-row], ${CONVERSATION}`)) {
    const isUsed = isNavigating() && isWithin(event, "[data-row]");
    writeStorage(KEYBOARD_KEY, isUsed ? "1" : null, "sessionStorage");
  }
}

export function focusList(): void {
  document.querySelector<HTMLElement>("[data-part=rows]")?.focus();
}

export function rowElement(key: string | undefined): HTMLElement | null {
  return document.getElementById(`row-${key}`);
}

/** Returns the current page with another conversation beside its list. */
export function withContext(context: RoomRoute | undefined) {
  const route = parseRoute(currentAddress());
  return route.page === "inbox" || route.page === "later" || route.page === "search"
    ? { ...route, context }
    : ({ page: "inbox", context } as const);
}

export function closeContext(): void {
  const cameFromHome = previousPath() !== undefined && previousRoute().page === "home";
  const list = withContext(undefined);
  const isHome = cameFromHome && pathOf(list) === pathOf({ page: "inbox" });
  navigate(isHome && matchMedia("(width >= 44rem)").matches ? { page: "home" } : list, "up");
}

function hasContext(): boolean {
  return contextOf(parseRoute(location.pathname)) !== undefined;
}

/** The chosen row stays selected while the user opens threads of its room. */
function findSelected<T extends Item>(
  items: readonly T[],
  context: RoomRoute,
  chosen: string | undefined,
  isExact: boolean,
) {
  const inRoom = items.filter(({ to }) => to.roomId === context.roomId);
  const inThread = inRoom.filter(({ to }) => to.root === context.root);
  return (
    inRoom.find(({ key }) => key === chosen) ??
    inThread.find(({ to }) => to.seq === context.seq) ??
    (isExact ? undefined : inThread[0])
  );
}

export interface Selection<T extends Item = Item> {
  /** The open conversation. It is part of the URL. */
  readonly context: RoomRoute | undefined;
  readonly selected: T | undefined;
  /** The rows that the user is likely to open next, the most likely first. */
  readonly upcoming: readonly T[];
  select(item: T): void;
  move(step: 1 | -1): void;
  /**
   * Call this before rows are removed. If one of them is selected, the selection advances. Returns a
   * function that restores the view, and what was unread in the conversation that opened instead.
   */
  leave(removed: readonly T[]): () => void;
}

/**
 * Derives the selected row from the URL. The focus follows it while the user navigates by keyboard.
 * With `isExact`, a row stands only for its own message, not for the rest of its conversation.
 */
export function useSelection<T extends Item>(
  items: readonly T[],
  context: RoomRoute | undefined,
  { isExact = false } = {},
): Selection<T> {
  const chat = useChat();
  const isNarrow = useWidth() === "narrow";
  const [chosen, setChosen] = useState<string>();
  const selected = context && findSelected(items, context, chosen, isExact);
  const index = selected ? items.indexOf(selected) : -1;
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
    addEventListener("focusin", rememberKeyboardUse);
    return () => {
      removeEventListener("focusin", rememberKeyboardUse);
      isMounted.current = false;
    };
  }, []);

  const resumes = useRef(!!context && readStorage(KEYBOARD_KEY, "sessionStorage") !== null);
  const lastKey = useRef<string>(undefined);
  const key = selected?.key;
  useLayoutEffect(() => {
    const row = rowElement(key ?? lastKey.current);
    if (key && resumes.current) {
      resumes.current = false;
      startNavigating();
    }
    if (key) {
      // A click must not move the row, even if it is only partly visible.
      if (!row?.matches(":hover") || isNavigating()) {
        row?.scrollIntoView({ block: "nearest" });
      }
      if (isNavigating()) {
        row?.focus({ preventScroll: true });
      }
    } else if (lastKey.current && document.activeElement === document.body) {
      focusList();
      row?.focus({ preventScroll: true });
    }
    lastKey.current = key;
  }, [key]);

  const open = (key: string, to: RoomRoute) => {
    setChosen(key);
    // All selections share one history entry, so Back returns to the list.
    navigate(withContext(to), hasContext() ? "replace" : "push");
  };
  /** Set while the browser goes back to the list, which would close a conversation that opens meanwhile. */
  const closing = useRef<Promise<void>>(undefined);
  const close = () => {
    closeContext();
    if (hasContext()) {
      closing.current = new Promise((resolve) => {
        const onClosed = () => {
          closing.current = undefined;
          resolve();
        };
        addEventListener("popstate", onClosed, { once: true });
      });
    }
  };
  const select = (item: T) => {
    resumeReading(chat);
    open(item.key, item.to);
  };
  return {
    context,
    selected,
    upcoming: selected ? [1, 2, -1].flatMap((step) => items[index + step] ?? []) : [],
    select,
    move(step) {
      startNavigating();
      const focused = items.find((item) => rowElement(item.key) === document.activeElement);
      const item = selected ? (items[index + step] ?? selected) : (focused ?? items[0]);
      if (item && item !== selected) {
        select(item);
      }
      rowElement(item?.key)?.focus({ preventScroll: true });
    },
    leave(removed) {
      if (!context || !selected || !removed.some((item) => item.key === key)) {
        return () => undefined;
      }
      // Opening a conversation marks it as read, so clearing a whole group opens none.
      const next = removed.length === 1 && !isNarrow && (items[index + 1] ?? items[index - 1]);
      const restoreView = rememberView(chat, context);
      const restoreUnread = next ? rememberUnread(chat, next.to) : undefined;
      if (next) {
        select(next);
      } else {
        close();
      }
      const reopen = () => {
        if (isMounted.current) {
          restoreView();
          open(selected.key, context);
        }
      };
      return () => {
        restoreUnread?.();
        if (closing.current) {
          void closing.current.then(reopen);
        } else {
          reopen();
        }
      };
    },
  };
}
