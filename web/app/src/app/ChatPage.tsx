import { Suspense, useCallback, useState } from "react";
import { loadOnFirstInput } from "../browser/firstInput";
import { CoveredContext, useWidth } from "../browser/page";
import { handleInternalLink, navigate, type Route } from "../browser/router";
import { useChatState } from "../chat/context";
import { MediaPlayers } from "../features/attachments/players";
import { Calls } from "../features/calls/Calls";
import { ChannelLabel } from "../features/channels/ChannelLabel";
import { LazyUnsentBanner, loadRecovery } from "../features/composer/editor/Recoverable";
import { TextWithEmoji } from "../features/emoji/EmojiGlyph";
import { OnboardingLink } from "../features/invitations/OnboardingLink";
import { ModerationDialogs } from "../features/moderation/ModerationDialogs";
import { NotificationPrompt } from "../features/notifications/NotificationPrompt";
import { useUnreadAlerts } from "../features/notifications/useUnreadAlerts";
import { RoomMenuLayer } from "../features/rooms/menu/RoomMenuLayer";
import { RecentRooms, useRecordVisit } from "../features/rooms/RecentRooms";
import { RoomItem } from "../features/rooms/RoomItem";
import { Sidebar } from "../features/rooms/sidebar/Sidebar";
import { Welcome } from "../features/rooms/Welcome";
import { DueReminders } from "../features/saved/DueReminders";
import { QuickSwitcher } from "../features/search/QuickSwitcher";
import { SearchButton } from "../features/search/SearchButton";
import { SidebarFooter } from "../features/settings/SidebarFooter";
import { SignOutFallback } from "../features/settings/SignOutFallback";
import { UserMention } from "../features/users/UserMention";
import { ModalLayer } from "../features/views/ModalLayer";
import { useT } from "../i18n/i18n";
import { ChannelLabelContext } from "../markdown/inline";
import { EmojiTextContext, MentionContext } from "../markdown/Markdown";
import { cx } from "../ui/classes";
import { Loading } from "../ui/Loading";
import { lazyComponent } from "../ui/lazy";
import { isTabPage } from "../ui/Tab";
import { ConnectionBanner } from "./ConnectionBanner";
import { MainPane } from "./MainPane";
import { plainEmojiSlot } from "./messageSlots";
import { OwnAvatar } from "./OwnAvatar";
import { SidebarLinks } from "./SidebarLinks";
import { SidePanel } from "./SidePanel";
import { TabBar } from "./TabBar";
import { Toasts } from "./Toasts";
import { usePageShortcuts } from "./usePageShortcuts";

const AvailabilityDialog = lazyComponent(
  () => import("../features/notifications/AvailabilityDialog"),
);
const ShortcutsDialog = lazyComponent(() => import("../features/settings/ShortcutsDialog"));

loadOnFirstInput(loadRecovery);
loadOnFirstInput(async () => (await import("../markdown/copy")).installCopyHandler());

/**
 * The main layout: the room list, a conversation or page, and a side panel. Phones show one at a
 * time. If only two fit, an open panel collapses the room list.
 */
export default function ChatPage(props: { readonly route: Route }) {
  return (
    <MentionContext value={UserMention}>
      <EmojiTextContext value={TextWithEmoji}>
        <ChannelLabelContext value={ChannelLabel}>
          <ChatLayout {...props} />
        </ChannelLabelContext>
      </EmojiTextContext>
    </MentionContext>
  );
}

function ChatLayout({ route }: { readonly route: Route }) {
  const t = useT();
  const width = useWidth();
  const roomId = route.page === "room" ? route.roomId : undefined;
  const room = useChatState((state) =>
    roomId === undefined ? undefined : state.rooms.get(roomId),
  );
  const panelRoute =
    room && route.page === "room" && (room.role === null ? route.panel === "thread" : route.panel)
      ? route
      : undefined;
  // On phones the room list is a separate page. On wider screens it is a sidebar.
  const listAlone = width === "narrow" && route.page === "home";
  // The Administration area has its own navigation in place of the room list.
  const isAdminArea = route.page === "manage";
  const isCovered = width === "narrow" && panelRoute !== undefined;
  const hasPanel = panelRoute !== undefined || (route.page === "inbox" && !!route.context);
  const [overlay, setOverlay] = useState<"shortcuts" | "switcher" | "availability">();
  const closeOverlay = useCallback(() => setOverlay(undefined), []);
  const isSwitching = overlay === "switcher";
  const avatar = (compact: boolean) => (
    <OwnAvatar compact={compact} onPress={() => setOverlay("availability")} />
  );
  useRecordVisit(roomId);
  useUnreadAlerts(roomId);
  usePageShortcuts(route, setOverlay);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a link that is pressed by key is clicked too
    // biome-ignore lint/a11y/noStaticElementInteractions: what is clicked are the links in it
    <div onClick={handleInternalLink} className="flex h-full flex-col">
      <a
        href="#main"
        className="sr-only z-50 rounded-lg bg-accent px-4 py-2 font-semibold text-accent-ink focus:not-sr-only focus:fixed focus:top-2 focus:inset-s-2"
      >
        {t("app.skip")}
      </a>
      <Calls />
      <ConnectionBanner />
      <LazyUnsentBanner />
      <DueReminders />
      <div className="flex min-h-0 flex-1 max-md:relative">
        <div
          {...(listAlone ? { role: "main", id: "main" } : {})}
          className={cx(
            "min-h-0 w-full md:w-auto print:hidden",
            (isAdminArea || (width === "narrow" && !listAlone)) && "hidden",
          )}
        >
          {listAlone && <h1 className="sr-only">{t("app.name")}</h1>}
          <Sidebar
            openRoomId={roomId}
            rail={hasPanel && width === "middle"}
            searchSlot={(rail) => <SearchButton folded={rail} />}
            linksSlot={(rail) => <SidebarLinks rail={rail} />}
            promptSlot={<NotificationPrompt />}
            emptySlot={
              width === "narrow" ? <Welcome onlyUserSlot={<OnboardingLink />} /> : undefined
            }
            headerSlot={width === "narrow" && avatar(true)}
            footerSlot={(rail) =>
              width !== "narrow" && <SidebarFooter rail={rail}>{avatar(rail)}</SidebarFooter>
            }
          />
        </div>
        {!listAlone && (
          <div
            inert={isCovered}
            className={cx("flex min-h-0 min-w-0 flex-1", !isAdminArea && "sheet")}
          >
            <CoveredContext value={isCovered || isSwitching}>
              <Suspense
                fallback={
                  <Loading onClose={() => navigate({ page: "home" }, "up")}>
                    {route.page === "settings" && <SignOutFallback />}
                  </Loading>
                }
              >
                <MainPane route={route} width={width} />
              </Suspense>
            </CoveredContext>
          </div>
        )}
        <CoveredContext value={isSwitching}>
          {room && panelRoute && <SidePanel key={room.roomId} room={room} route={panelRoute} />}
        </CoveredContext>
      </div>
      {width === "narrow" && isTabPage(route) && !hasPanel && <TabBar />}
      {isSwitching && (
        <QuickSwitcher
          Room={RoomItem}
          recentSlot={<RecentRooms openRoomId={roomId} />}
          onClose={closeOverlay}
        />
      )}
      <Suspense>
        {overlay === "shortcuts" && <ShortcutsDialog onClose={closeOverlay} />}
        {overlay === "availability" && (
          <AvailabilityDialog emojiSlot={plainEmojiSlot} onClose={closeOverlay} />
        )}
      </Suspense>
      <RoomMenuLayer />
      <MediaPlayers />
      <ModerationDialogs />
      <ModalLayer />
      <Toasts />
    </div>
  );
}
