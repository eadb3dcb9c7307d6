import type { Width } from "../browser/page";
import type { Route } from "../browser/router";
import { Pins } from "../features/messages/Pins";
import { dismissNotifications } from "../features/notifications/push";
import { RoomItem } from "../features/rooms/RoomItem";
import { SearchPage } from "../features/search/SearchPage";
import { lazyComponent, lazyPage, withAdminTexts } from "../ui/lazy";
import { MESSAGE_SLOTS, plainEmojiSlot, Tools } from "./messageSlots";
import { RoomPage } from "./RoomPage";

// Components that a basic conversation does not need are loaded lazily.
const UserDirectoryPage = lazyComponent(() => import("../features/users/UserDirectoryPage"));
const UserListActions = lazyComponent(() => import("./UserListActions"));
const AdminPage = lazyComponent(withAdminTexts(() => import("../features/admin/AdminPage")));
const OnboardingPage = lazyComponent(() => import("../features/invitations/OnboardingPage"));
const InboxPane = lazyPage(() => import("./InboxPane"));
const SavedPage = lazyComponent(() => import("../features/saved/SavedPage"));
const ScheduledMessages = lazyComponent(() => import("../features/scheduled/ScheduledMessages"));
const SharePage = lazyComponent(() => import("../features/rooms/SharePage"));
const SettingsPage = lazyComponent(() => import("../features/settings/SettingsPage"));
const NotificationSettings = lazyComponent(
  () => import("../features/notifications/NotificationSettings"),
);

const onSeen = (roomId: string) => void dismissNotifications(roomId);

export function MainPane({ route, width }: { readonly route: Route; readonly width: Width }) {
  switch (route.page) {
    case "room":
      return (
        <RoomPage
          roomId={route.roomId}
          seq={route.panel === undefined ? route.seq : undefined}
          onSeen={onSeen}
          messageSlots={MESSAGE_SLOTS}
          Header={Pins}
          Tools={Tools}
        />
      );
    case "search":
      return <SearchPage Room={RoomItem} />;
    case "people":
      return <UserDirectoryPage actionsSlot={<UserListActions />} />;
    case "manage":
      return <AdminPage sectionId={route.section} />;
    case "later":
      return <SavedPage scheduledSlot={<ScheduledMessages />} />;
    case "start":
      return <OnboardingPage />;
    case "settings":
      return (
        <SettingsPage notificationsSlot={<NotificationSettings />} emojiSlot={plainEmojiSlot} />
      );
    case "share":
      return <SharePage />;
    default:
      return <InboxPane route={route.page === "inbox" ? route : { page: "inbox" }} width={width} />;
  }
}
