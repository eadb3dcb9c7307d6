import { type ReactNode, useEffect } from "react";
import { parseRoute } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";

/** Shows the current name of a linked channel, or the label as written if the room is hidden from the user. */
export function ChannelLabel({
  href,
  children,
}: {
  readonly href: string;
  readonly children: ReactNode;
}) {
  const chat = useChat();
  const { origin, pathname } = new URL(href);
  const route = parseRoute(pathname);
  const roomId =
    origin === location.origin && route.page === "room" && !route.seq && !route.panel
      ? route.roomId
      : "";
  const name = useChatState(({ rooms }) => rooms.get(roomId)?.name);
  useEffect(() => {
    if (roomId && !chat.store.getState().missingRooms.has(roomId)) {
      void chat.rooms.loadUnlisted(roomId);
    }
  }, [chat, roomId]);
  return name ? <bdi translate="no">{`#${name}`}</bdi> : <span>{children}</span>;
}
