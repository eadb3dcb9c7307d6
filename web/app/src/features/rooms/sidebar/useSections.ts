import { useChat, useChatState } from "@kodama/chat";
import { useWidth } from "@kodama/ui/browser";
import { useLanguage, useToday } from "@kodama/ui/i18n";
import { useCallback, useMemo, useRef, useState, useSyncExternalStore } from "react";
import { useStore } from "zustand";
import { collapsedOf, useSidebarLayout, visitedOf } from "../sidebarLayout";
import { EMPTY_ORDER, orderRooms } from "./roomOrder";
import { toSections } from "./sections";

function onVisibilityChange(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

/**
 * Returns the user's rooms in sections, and a ref for the element that contains the list. No
 * row moves while the pointer is over that element. A read room leaves the "Unread only" filter
 * only while the list is out of sight.
 */
export function useSections(openRoomId: string | undefined, unreadOnly: boolean) {
  const chat = useChat();
  const layout = useSidebarLayout();
  const collapsed = useStore(collapsedOf(chat));
  const rooms = useChatState((state) => state.rooms);
  const page = useChatState(({ roomsStatus, roomsCursor }) => `${roomsStatus} ${roomsCursor}`);
  const language = useLanguage((state) => state.language);
  const now = useToday().getTime();
  const isNarrow = useWidth() === "narrow";
  const isHidden = useSyncExternalStore(onVisibilityChange, () => document.hidden);
  const [isHovered, setHovered] = useState(false);
  const last = useRef({
    order: { ...EMPTY_ORDER, opened: visitedOf(chat).getState() },
    page: "",
    unreadOnly,
  });
  const sections = useMemo(() => {
    const joined = [...rooms.values()].filter((room) => room.role !== null);
    const isOutOfSight = isHidden || (isNarrow && openRoomId !== undefined);
    const before = last.current;
    const order = orderRooms(before.order, joined, {
      openRoomId,
      isFrozen: isHovered && !isOutOfSight && before.order.placements.size > 0,
      isPageLoaded: page !== before.page,
      dropsRead: isOutOfSight || unreadOnly !== before.unreadOnly,
    });
    last.current = { order, page, unreadOnly };
    const options = { layout, collapsed, unreadOnly, latestFirst: isNarrow, language, now };
    return toSections(joined, order, options);
  }, [
    rooms,
    page,
    openRoomId,
    layout,
    collapsed,
    unreadOnly,
    language,
    now,
    isNarrow,
    isHidden,
    isHovered,
  ]);
  // React would also report the pointer in a dialog that the list renders into a portal.
  const ref = useCallback((element: HTMLElement | null) => {
    const update = ({ type }: Event) => setHovered(type === "pointerenter");
    element?.addEventListener("pointerenter", update);
    element?.addEventListener("pointerleave", update);
  }, []);
  return { sections, ref };
}
