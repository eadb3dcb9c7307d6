import type { FollowedThread } from "@kodama/client";
import { MessagesSquare } from "lucide-react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Empty } from "../../ui/Notice";
import { MessageListItem } from "../messages/MessageListItem";
import { ServerListView } from "../messages/ServerListView";

/** Lists the threads that the user follows, with their unread counts. */
export default function ThreadList() {
  const t = useT();
  const { threads } = useChat();
  return (
    <ServerListView
      name="threads"
      list={threads.list}
      label={t("inbox.threads")}
      isLive
      keyOf={({ message }) => message.messageId}
      emptySlot={
        <Empty
          icon={<MessagesSquare size={22} aria-hidden="true" />}
          title={t("inbox.threads.none")}
          hint={t("inbox.threads.hint")}
        />
      }
    >
      {(thread) => <Thread thread={thread} />}
    </ServerListView>
  );
}

function Thread({ thread: { message, unread } }: { readonly thread: FollowedThread }) {
  const t = useT();
  const { roomId, seq, replies } = message;
  return (
    <MessageListItem
      message={message}
      to={{ page: "room", roomId, panel: "thread", root: seq }}
      isNew={unread > 0}
      note={
        unread > 0
          ? t("thread.unread", { count: unread })
          : t("thread.replies", { count: replies?.count ?? 0 })
      }
    />
  );
}
