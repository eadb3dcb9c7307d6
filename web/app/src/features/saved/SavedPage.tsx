import { Bookmark, BookmarkX } from "lucide-react";
import type { ReactNode } from "react";
import { useChat } from "../../chat/context";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import { Empty } from "../../ui/Notice";
import { Page } from "../../ui/Page";
import { MessageListItem } from "../messages/MessageListItem";
import { ServerListView } from "../messages/ServerListView";
import { ReminderButton } from "./ReminderButton";

/** The page with the user's saved messages. */
export default function SavedPage({ scheduledSlot }: { readonly scheduledSlot?: ReactNode }) {
  const t = useT();
  const chat = useChat();
  const dates = useDates();
  const noteOf = (key: "reminder.at" | "reminder.due", at: string | undefined) =>
    at && t(key, { when: dates.dateTime(new Date(at)) });
  return (
    <Page title={t("saved.title")}>
      {scheduledSlot}
      <ServerListView
        name="saved"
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
            isNew={message.remindedAt !== undefined}
            note={
              noteOf("reminder.at", message.remindAt) ?? noteOf("reminder.due", message.remindedAt)
            }
            actionsSlot={
              <>
                <ReminderButton
                  message={message}
                  label={t(message.remindAt ? "reminder.change" : "reminder.open")}
                />
                <IconButton
                  label={t("message.unsave")}
                  onClick={() => void chat.attempt(() => chat.saved.toggle(message))}
                >
                  <BookmarkX size={18} aria-hidden="true" />
                </IconButton>
              </>
            }
          />
        )}
      </ServerListView>
    </Page>
  );
}
