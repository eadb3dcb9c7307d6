import { type ReactNode, useEffect } from "react";
import { useChat, useChatState } from "../../chat/context";
import { TextLink } from "../../markdown/inline";
import { roomIdOfLink, roomUrl } from "./channelLinks";

/** Links to a channel under its current name. If the room is hidden from the user, the link stays as written. */
export function ChannelLabel({
  href,
  children,
}: {
  readonly href: string;
  readonly children: ReactNode;
}) {
  const chat = useChat();
  const roomId = roomIdOfLink(href) ?? "";
  const name = useChatState(({ rooms }) => rooms.get(roomId)?.name);
  useEffect(() => {
    if (roomId && !chat.store.getState().missingRooms.has(roomId)) {
      void chat.rooms.loadUnlisted(roomId);
    }
  }, [chat, roomId]);
  return (
    <TextLink href={name ? roomUrl(roomId) : href}>
      {name ? <bdi translate="no">{`#${name}`}</bdi> : <span>{children}</span>}
    </TextLink>
  );
}
