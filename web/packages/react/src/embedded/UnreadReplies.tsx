import { useChat, useServerList } from "@kodama/chat";
import { Excerpt } from "@kodama/chat/messages";
import type { FollowedThread, Room } from "@kodama/client";
import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { MessagesSquare } from "lucide-react";

/** The other unread threads appear once these have been read. */
const MAX_SHOWN = 3;

/** Links to a room's threads that have unread replies, however old their first messages are. */
export default function UnreadReplies({ room }: { readonly room: Room }) {
  const t = useT();
  return (
    <ul className="shrink-0">
      {useUnreadThreads(room)
        .slice(0, MAX_SHOWN)
        .map(({ message, unread }) => (
          <li key={message.seq} className="border-b border-line bg-wash">
            <Link
              to={{ page: "room", roomId: room.roomId, panel: "thread", root: message.seq }}
              className="flex min-h-10 items-center gap-2 px-3 text-fine -outline-offset-2 hover:bg-press max-md:min-h-11"
            >
              <MessagesSquare size={16} aria-hidden="true" className="shrink-0 text-accent-text" />
              <span className="shrink-0 font-semibold text-accent-text">
                {t("thread.unread", { count: unread })}
              </span>
              <Excerpt message={message} />
            </Link>
          </li>
        ))}
    </ul>
  );
}

function useUnreadThreads({ roomId, unreadThreads }: Room): readonly FollowedThread[] {
  const { client, threads } = useChat();
  const isUnread = ({ message, unread }: FollowedThread) => message.roomId === roomId && unread > 0;
  const listed = useServerList(threads.list, (all) => all).filter(isUnread);
  // The user's list has only the threads with the most recent replies in all rooms.
  const isUnlisted =
    listed.length === 0 && threads.list.store.getState().list?.cursor !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: reading a thread changes the count
  const { value: older = [] } = useLoad(
    async (signal) => {
      for (let cursor: string | undefined; ;) {
        const page = await client.api.threads.list({ roomId, cursor }, { signal });
        cursor = page.nextCursor;
        if (cursor === undefined || page.threads.some(isUnread)) {
          return page.threads.filter(isUnread);
        }
      }
    },
    [client, roomId, unreadThreads],
    { enabled: isUnlisted },
  );
  return isUnlisted ? older : listed;
}
