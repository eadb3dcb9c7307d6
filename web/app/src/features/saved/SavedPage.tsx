import { Bookmark, BookmarkX } from "lucide-react";
import type { ReactNode } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import { Empty } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { MessageListItem } from "../messages/MessageListItem";
import { ServerListView } from "../messages/ServerListView";

/** The page with the user's saved messages. */
export default function SavedPage({ scheduledSlot }: { readonly scheduledSlot?: ReactNode }) {
  const t = useT();
  const chat = useChat();
  return (
    <Page title={t("saved.title")}>
      {scheduledSlot}
      <ServerListView
        list={chat.saved.list}
        label={t("saved.title")}
        keyOf={({ messageId }) => messageId}
        emptySlot={
          <Empty
            icon={<Bookmark size={22} aria-hidden="true" />}
            title={t("saved.none")}
            hint={t("saved.hint")}
          />
        }
      >
        {(message) => (
          <MessageListItem
            message={message}
            actionsSlot={
              <IconButton
                label={t("message.unsave")}
                onClick={() => void chat.attempt(() => chat.saved.toggle(message))}
              >
                <BookmarkX size={18} aria-hidden="true" />
              </IconButton>
            }
          />
        )}
      </ServerListView>
    </Page>
  );
}
