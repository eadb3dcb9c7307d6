import { plainEmojiSlot } from "@kodama/chat/conversation";
import { Loading, lazyComponent, lazyPage, withAdminTexts } from "@kodama/ui";
import { contextOf, type RoomRoute, type Route, type Width } from "@kodama/ui/browser";
import { Suspense } from "react";
import { navigate } from "../browser/router";
import { RoomItem } from "../features/rooms/RoomItem";
import { SearchPage } from "../features/search/SearchPage";
import { SignOutFallback } from "../features/settings/SignOutFallback";
import { ListConversation } from "./ListConversation";
import { useNextRoom } from "./nextRoom";
import { RoomPanes, type RoomPosition } from "./RoomPanes";

// Components that a basic conversation does not need are loaded lazily.
const UserDirectoryPage = lazyComponent(() => import("../features/users/UserDirectoryPage"));
const NewDirectPage = lazyComponent(() => import("./NewDirectPage"));
const UserListActions = lazyComponent(() => import("./UserListActions"));
const AdminPage = lazyComponent(withAdminTexts(() => import("../features/admin/AdminPage")));
const OnboardingPage = lazyComponent(() => import("../features/invitations/OnboardingPage"));
const InboxPane = lazyPage(() => import("./InboxPane"));
const SavedPane = lazyComponent(() => import("./SavedPane"));
const SharePage = lazyComponent(() => import("../features/rooms/SharePage"));
const SettingsPage = lazyComponent(() => import("../features/settings/SettingsPage"));
const NotificationSettings = lazyComponent(
  () => import("../features/notifications/NotificationSettings"),
);

interface MainPaneProps {
  readonly route: Route;
  readonly width: Width;
}

/** The main area: a page or a room. The recent rooms stay mounted behind every page. */
export function MainPane({ route, width }: MainPaneProps) {
  const context = contextOf(route);
  // Beside a list, a thread takes the place of its room.
  const room = route.page === "room" ? route : context?.root ? undefined : context;
  const next = useNextRoom((state) => state.next);
  return (
    <>
      <Suspense
        fallback={
          <Loading onClose={() => navigate({ page: "home" }, "up")}>
            {route.page === "settings" && <SignOutFallback />}
          </Loading>
        }
      >
        {/* On phones, the home page is the room list. */}
        {(route.page !== "home" || width !== "narrow") && <Page route={route} />}
      </Suspense>
      <RoomPanes shown={room && positionOf(room)} next={next && positionOf(next)} />
    </>
  );
}

function positionOf({ roomId, panel, root, seq }: RoomRoute): RoomPosition {
  return { roomId, seq: panel === undefined ? seq : undefined, threadSeq: root };
}

function Page({ route }: { readonly route: Route }) {
  switch (route.page) {
    case "room":
      return null;
    case "search":
      return <SearchPage context={route.context} Detail={ListConversation} Room={RoomItem} />;
    case "people":
      return <UserDirectoryPage actionsSlot={<UserListActions />} />;
    case "direct":
      return <NewDirectPage key={route.userId} userId={route.userId} />;
    case "manage":
      return <AdminPage route={route} />;
    case "later":
      return <SavedPane route={route} />;
    case "start":
      return <OnboardingPage />;
    case "settings":
      return (
        <SettingsPage notificationsSlot={<NotificationSettings />} emojiSlot={plainEmojiSlot} />
      );
    case "share":
      return <SharePage />;
    default:
      return <InboxPane route={route.page === "inbox" ? route : { page: "inbox" }} />;
  }
}
