import { AtSign } from "lucide-react";
import { type ReactNode, useState } from "react";
import { savedPosition } from "../../browser/readingPosition";
import { useChat, useChatState } from "../../chat/context";
import { markRoomsRead } from "../../chat/store/markAsRead";
import { isUnreadMention } from "../../chat/store/mentions";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { Empty, ErrorNotice } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { SegmentedControl } from "../../ui/SegmentedControl";
import { MessageListItem } from "../messages/MessageListItem";
import { ServerListView } from "../messages/ServerListView";
import { useUnreadActivity } from "./useUnreadActivity";

const TABS = ["mentions", "threads"] as const;
type Tab = (typeof TABS)[number];

/** The last selected tab, restored when the user returns to the page. */
let lastTab: Tab | undefined;

/** The page with the user's mentions and followed threads. */
export default function ForYouPage({ threadsSlot }: { readonly threadsSlot: ReactNode }) {
  const t = useT();
  const unread = useUnreadActivity();
  const chat = useChat();
  const marking = useAction();
  const knowsCounts = useChatState((state) => state.roomsStatus === "ready");
  const [chosen, setPart] = useState(TABS.find(savedPosition) ?? lastTab);
  const first = unread.mentions === 0 && unread.threads > 0 ? "threads" : "mentions";
  // The unread counts may load after the page opens. Once they have, the tab no longer changes
  // automatically.
  if (chosen === undefined && knowsCounts) {
    setPart(first);
  }
  const part = chosen ?? first;
  const option = (value: Tab) => ({
    value,
    label: unread[value] > 0 ? `${t(`inbox.${value}`)} ${unread[value]}` : t(`inbox.${value}`),
  });
  return (
    <Page
      title={t("inbox.title")}
      actionsSlot={
        unread.mentions + unread.threads > 0 && (
          <Button
            kind="quiet"
            size="small"
            busy={marking.busy}
            onClick={() =>
              void marking.run(() => markRoomsRead(chat, [...chat.store.getState().rooms.values()]))
            }
          >
            {t("inbox.markAllRead")}
          </Button>
        )
      }
    >
      {marking.error !== null && <ErrorNotice>{marking.error}</ErrorNotice>}
      <div className="pb-3">
        <SegmentedControl
          compact
          label={t("inbox.title")}
          value={part}
          options={TABS.map(option)}
          onChange={(next) => {
            lastTab = next;
            setPart(next);
          }}
        />
      </div>
      {part === "mentions" ? <MentionList /> : threadsSlot}
    </Page>
  );
}

function MentionList() {
  const t = useT();
  const { mentions } = useChat();
  const rooms = useChatState((state) => state.rooms);
  return (
    <ServerListView
      isLive
      name="mentions"
      list={mentions.list}
      label={t("inbox.mentions")}
      keyOf={({ messageId }) => messageId}
      emptySlot={
        <Empty
          icon={<AtSign size={22} aria-hidden="true" />}
          title={t("inbox.mentions.none")}
          hint={t("inbox.mentions.hint")}
        />
      }
    >
      {(message) => (
        <MessageListItem
          message={message}
          isNew={isUnreadMention(rooms.get(message.roomId), message.seq)}
        />
      )}
    </ServerListView>
  );
}
