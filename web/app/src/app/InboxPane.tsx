import { useChat } from "@kodama/chat";
import { type InboxRoute, useIsSplit, useWidth } from "@kodama/ui/browser";
import { useEffect } from "react";
import { HomeChecklist } from "../features/admin/checklist/HomeChecklist";
import { OpenReports } from "../features/admin/reports/OpenReports";
import { InboxPage } from "../features/inbox/InboxPage";
import { OnboardingLink } from "../features/invitations/OnboardingLink";
import { dismissNotifications } from "../features/notifications/push";
import { Welcome } from "../features/rooms/Welcome";
import { ListConversation } from "./ListConversation";

/** The inbox, which is also the home page. */
export default function InboxPane({ route }: { readonly route: InboxRoute }) {
  const chat = useChat();
  const width = useWidth();
  const isSplit = useIsSplit();
  useEffect(
    () =>
      chat.client.on(
        "read",
        ({ roomId, userId }) => userId === chat.client.userId && dismissNotifications(roomId),
      ),
    [chat],
  );
  return (
    <InboxPage
      route={route}
      Detail={ListConversation}
      // On phones, the checklist is above the room list.
      homeSlot={width !== "narrow" && <HomeChecklist compact={!isSplit} />}
      noticeSlot={<OpenReports className="mx-3 my-1" />}
      welcomeSlot={<Welcome onlyUserSlot={<OnboardingLink />} />}
    />
  );
}
