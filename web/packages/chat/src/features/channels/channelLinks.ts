import type { Channel } from "@kodama/client";
import { host, parseRoute, pathOf } from "@kodama/ui/browser";
import { useLoad } from "@kodama/ui/requests";
import { matchRank } from "@kodama/ui/text";
import { useMemo } from "react";
import { useChat } from "../../chat/context";

export type NamedChannel = Pick<Channel, "roomId" | "name">;

const DEBOUNCE_MS = 150;

/**
 * Returns an ordinary Markdown link, which notifications and all clients show as `#name`. The label
 * omits characters that would end the link or mention a user.
 */
export function channelLink({ roomId, name }: NamedChannel): string {
  const label = name.replace(/[[\]\\`*~<>|@＠]/g, "");
  return `[#${label}](${roomUrl(roomId)})`;
}

/** An ID of this length cannot match a room of another server by chance. */
const UNIQUE_ROOM_PATH = /\/r\/(\d{15,19})$/;

/**
 * Returns the ID of the room that a URL opens, or undefined. A link has its sender's origin, and a
 * server can have several host names, so a unique ID counts on any host.
 *
 * @param href a valid URL
 */
export function roomIdOfLink(href: string): string | undefined {
  const { origin, pathname } = new URL(href);
  if (origin !== host.origin) {
    return UNIQUE_ROOM_PATH.exec(pathname)?.[1];
  }
  const route = parseRoute(pathname);
  return route.page === "room" && !route.seq && !route.panel ? route.roomId : undefined;
}

/** Returns the URL of a room on this server. */
export function roomUrl(roomId: string): string {
  return host.origin + pathOf({ page: "room", roomId });
}

/** Suggests public channels, joined ones first. A link to a private room would disclose its name. */
export function useChannelCandidates(query: string | null): readonly NamedChannel[] {
  const { client, store } = useChat();
  const { value: found } = useLoad(
    (signal) => client.api.channels(query ?? "", { signal }),
    [client, query],
    { enabled: query !== null, keepPrevious: true, delayMs: DEBOUNCE_MS },
  );
  return useMemo(() => {
    if (query === null) {
      return [];
    }
    const { rooms } = store.getState();
    const joined = [...rooms.values()].filter(
      ({ roomType, role }) => roomType === "channel" && role,
    );
    const others = (found ?? []).filter(({ roomId }) => !rooms.get(roomId)?.role);
    return [...joined, ...others]
      .flatMap(({ roomId, name, archived }) => {
        const rank = name === query ? -1 : matchRank(name ?? "", query);
        return name === null || archived || rank === undefined ? [] : [{ roomId, name, rank }];
      })
      .sort((a, b) => a.rank - b.rank);
  }, [store, found, query]);
}
