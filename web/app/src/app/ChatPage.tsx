import { type Extensions, useChatState } from "@kodama/chat";
import { LazyUnsentBanner, loadRecovery } from "@kodama/chat/composer";
import { Layers, MessageContexts, plainEmojiSlot } from "@kodama/chat/conversation";
import { cx, lazyComponent, mainRegion } from "@kodama/ui";
import { CoveredContext, contextOf, type Route, useIsSplit, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useCallback, useState } from "react";
import { loadOnFirstInput } from "../browser/firstInput";
import { handleInternalLink } from "../browser/router";
import { HomeChecklist } from "../features/admin/checklist/HomeChecklist";
import { OpenReports } from "../features/admin/reports/OpenReports";
import { CallBackButton } from "../features/calls/CallBackButton";
import { Calls } from "../features/calls/Calls";
import { OnboardingLink } from "../features/invitations/OnboardingLink";
import { NotificationPrompt } from "../features/notifications/NotificationPrompt";
import { useUnreadAlerts } from "../features/notifications/useUnreadAlerts";
import { RoomMenuLayer } from "../features/rooms/menu/RoomMenuLayer";
import { RecentRooms, useRecordVisit } from "../features/rooms/RecentRooms";
import { RoomItem } from "../features/rooms/RoomItem";
import { Sidebar } from "../features/rooms/sidebar/Sidebar";
import { Welcome } from "../features/rooms/Welcome";
import { DueReminders } from "../features/saved/DueReminders";
import { Palette } from "../features/search/Palette";
import { SearchButton } from "../features/search/SearchButton";
import { SidebarFooter } from "../features/settings/SidebarFooter";
import { isTabPage } from "../ui/Tab";
import { ConnectionBanner } from "./ConnectionBanner";
import { Commands } from "./commands/Commands";
import { MainPane } from "./MainPane";
import { OwnAvatar } from "./OwnAvatar";
import { useIsPanelExpanded } from "./panelExpansion";
import { RouteTitle } from "./RouteTitle";
import { SidebarLinks } from "./SidebarLinks";
import { SidePanel } from "./SidePanel";
import { TabBar } from "./TabBar";
import { usePageShortcuts } from "./usePageShortcuts";
import { useRouteFocus } from "./useRouteFocus";

const AvailabilityDialog = lazyComponent(
  () => import("../features/notifications/AvailabilityDialog"),
);
const ShortcutsDialog = lazyComponent(() => import("../features/settings/ShortcutsDialog"));

const EXTENSIONS: Extensions = {
  CallBackButton,
  findDue: async (...text) => (await import("../features/saved/findDue")).findDue(...text),
  DiagnosticsDialog: lazyComponent(
    () => import("../features/notifications/diagnostics/DiagnosticsDialog"),
  ),
};

loadOnFirstInput(loadRecovery);
loadOnFirstInput(async () => (await import("../markdown/copy")).installCopyHandler());

/**
 * The main layout: the room list, a conversation or page, and a side panel. Phones show one at a
 * time. If only two fit, an open panel collapses the room list.
 */
export default function ChatPage(props: { readonly route: Route }) {
  return (
    <MessageContexts extensions={EXTENSIONS}>
      <Commands>
        <ChatLayout {...props} />
      </Commands>
    </MessageContexts>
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
    room && route.page === "room" && (room.role === null ? (route.root ?? route.note) : route.panel)
      ? route
      : undefined;
  // On phones the room list is a separate page. On wider screens it is a sidebar.
  const listAlone = width === "narrow" && route.page === "home";
  // The Administration area has its own navigation in place of the room list.
  const isAdminArea = route.page === "manage";
  const isInbox = route.page === "inbox" || (route.page === "home" && !listAlone);
  const isExpanded = useIsPanelExpanded(panelRoute?.panel);
  const isCovered = isExpanded || (width === "narrow" && panelRoute !== undefined);
  const context = contextOf(route);
  const isSplit = useIsSplit();
  const hasPanel = panelRoute !== undefined || (context !== undefined && !isSplit);
  const [overlay, setOverlay] = useState<"shortcuts" | "switcher" | "availability">();
  const closeOverlay = useCallback(() => setOverlay(undefined), []);
  const isSwitching = overlay === "switcher";
  const avatar = (compact: boolean) => (
    <OwnAvatar compact={compact} onPress={() => setOverlay("availability")} />
  );
  useRecordVisit(roomId);
  useRouteFocus(route);
  useUnreadAlerts(roomId ?? context?.roomId);
  usePageShortcuts(route, setOverlay);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a link that is pressed by key is clicked too
    // biome-ignore lint/a11y/noStaticElementInteractions: what is clicked are the links in it
    <div onClick={handleInternalLink} className="flex h-full flex-col">
      {/* biome-ignore lint/a11y/useValidAnchor: following it would replace a fragment that holds a query */}
      <a
        href="#main"
        onClick={(event) => {
          event.preventDefault();
          mainRegion()?.focus();
        }}
        className="sr-only z-50 rounded-lg bg-accent px-4 py-2 font-semibold text-accent-ink focus:not-sr-only focus:fixed focus:top-2 focus:inset-s-2"
      >
        {t("app.skip")}
      </a>
      <RouteTitle route={route.page === "home" && !listAlone ? { page: "inbox" } : route} />
      <Calls />
      <ConnectionBanner />
      <LazyUnsentBanner />
      <DueReminders />
      <div className="flex min-h-0 flex-1 max-md:relative">
        <div
          {...(listAlone ? { role: "main", id: "main", tabIndex: -1 } : {})}
          className={cx(
            "min-h-0 w-full outline-none md:w-auto print:hidden",
            (isAdminArea || (width === "narrow" && !listAlone)) && "hidden",
          )}
        >
          {listAlone && <h1 className="sr-only">{t("app.name")}</h1>}
          <Sidebar
            openRoomId={roomId}
            rail={hasPanel && !isExpanded && width === "middle"}
            searchSlot={(rail) => (
              <SearchButton folded={rail} onPress={() => setOverlay("switcher")} />
            )}
            linksSlot={(rail) => <SidebarLinks rail={rail} />}
            promptSlot={
              <>
                {/* The inbox and the Administration area have their own. */}
                {!isAdminArea && !isInbox && <OpenReports className="my-1" />}
                <NotificationPrompt />
                {listAlone && <HomeChecklist compact />}
              </>
            }
            emptySlot={
              width === "narrow" ? <Welcome onlyUserSlot={<OnboardingLink />} /> : undefined
            }
            headerSlot={width === "narrow" && avatar(true)}
            footerSlot={(rail) =>
              width !== "narrow" && <SidebarFooter rail={rail}>{avatar(rail)}</SidebarFooter>
            }
          />
        </div>
        <div className="relative flex min-h-0 min-w-0 flex-1 max-md:contents">
          <div
            inert={isCovered}
            className={cx(
              "flex min-h-0 min-w-0 flex-1",
              listAlone ? "pointer-events-none absolute inset-0 -z-10" : "relative",
              !isAdminArea && !listAlone && "sheet",
            )}
          >
            <CoveredContext value={isCovered || isSwitching}>
              <MainPane route={route} width={width} />
            </CoveredContext>
          </div>
          <CoveredContext value={isSwitching}>
            {room && panelRoute && <SidePanel key={room.roomId} room={room} route={panelRoute} />}
          </CoveredContext>
        </div>
      </div>
      {width === "narrow" && isTabPage(route) && !hasPanel && <TabBar />}
      {isSwitching && (
        <Palette
          room={room}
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
      <Layers />
    </div>
  );
}
