import { useMemo, useRef } from "react";
import { useStore } from "zustand";
import { useChat, useChatState } from "../../../chat/context";
import { isMuted } from "../../../chat/store/muted";
import { useLanguage } from "../../../i18n/i18n";
import { useToday } from "../../../i18n/today";
import { collapsedOf, useSidebarLayout } from "../sidebarLayout";
import { EMPTY_ORDER, orderRooms } from "./roomOrder";
import { type Section, toSections } from "./sections";

/** Returns the user's rooms in sections. They are reordered only when another room is opened. */
export function useSections(openRoomId: string | undefined): readonly Section[] {
  const layout = useSidebarLayout();
  const collapsed = useStore(collapsedOf(useChat()));
  const rooms = useChatState((state) => state.rooms);
  const language = useLanguage((state) => state.language);
  const now = useToday().getTime();
  const order = useRef(EMPTY_ORDER);
  return useMemo(() => {
    const joined = [...rooms.values()].filter((room) => room.role !== null);
    order.current = orderRooms(order.current, joined, {
      openRoomId,
      isMentioned: (roomId) => !!rooms.get(roomId)?.unreadMentions,
      isMuted: (roomId) => isMuted(rooms.get(roomId)?.notificationSettings),
    });
    return toSections(joined, order.current, { layout, collapsed, language, now });
  }, [rooms, openRoomId, layout, collapsed, language, now]);
}
