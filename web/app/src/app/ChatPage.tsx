import type { Room } from "@kodama/client";
import { type ComponentProps, type ReactNode, Suspense, useEffect, useState } from "react";
import { CoveredContext, useWidth, type Width } from "../browser/page";
import { handleInternalLink, navigate, type Route, useRoute } from "../browser/router";
import { useChat, useChatState } from "../chat/context";
import { useServerList } from "../chat/store/serverList";
import { findThread } from "../chat/store/threads";
import { Editable, LazyUnsentBanner, loadRecovery } from "../features/composer/editor/Recoverable";
import { TextWithEmoji } from "../features/emoji/EmojiGlyph";
import { pressedMessages } from "../features/integrations/bots/pressedMessages";
import { OnboardingLink } from "../features/invitations/OnboardingLink";
import { MessageText } from "../features/messages/MessageText";
import { Pins } from "../features/messages/Pins";
import { QuickReplies } from "../features/messages/QuickReplies";
import { Reactions } from "../features/messages/Reactions";
import { NotificationPrompt } from "../features/notifications/NotificationPrompt";
import { dismissNotifications } from "../features/notifications/push";
import { useUnreadAlerts } from "../features/notifications/useUnreadAlerts";
import { RoomItem } from "../features/rooms/RoomItem";
import { Sidebar } from "../features/rooms/Sidebar";
import { Welcome } from "../features/rooms/Welcome";
import { SearchButton } from "../features/search/SearchButton";
import { SearchPage } from "../features/search/SearchPage";
import { SidebarFooter } from "../features/settings/SidebarFooter";
import { SignOutFallback } from "../features/settings/SignOutFallback";
import { RoomPage } from "../features/timeline/Conversation";
import type { MessageSlots, RoomSlotProps } from "../features/timeline/slots";
import { UserMention } from "../features/users/UserMention";
import { useT } from "../i18n/i18n";
import { EmojiTextContext, MentionContext } from "../markdown/Markdown";
import { cx } from "../ui/classes";
import { focusPage } from "../ui/focus";
import { Loading } from "../ui/Loading";
import { lazyComponent } from "../ui/lazy";
import { onShortcuts } from "../ui/shortcuts";
import { ConnectionBanner } from "./ConnectionBanner";
import { SidebarLinks, SidebarTabs } from "./SidebarLinks";
import { Toasts } from "./Toasts";

// What is not needed for a talk comes when it is asked for.
const QuoteLine = lazyComponent(() => import("../features/messages/Quote"));
const ThreadLabel = lazyComponent(() => import("../features/threads/ThreadLabel"));
const ThreadSummary = lazyComponent(() => import("../features/threads/ThreadSummary"));
const MessageButtons = lazyComponent(() => import("../features/integrations/bots/MessageButtons"));
const MessageTools = lazyComponent(() =>
  // Preloads the editor, so that it works after the user goes offline.
  import("../features/messages/MessageTools").finally(() => void loadRecovery().catch(() => null)),
);
const EmojiPicker = lazyComponent(() => import("../features/emoji/EmojiPicker"));
const RoomDetails = lazyComponent(() => import("../features/rooms/RoomDetails"));
const RoomNotifications = lazyComponent(
  () => import("../features/notifications/RoomNotifications"),
);
const UserDirectoryPage = lazyComponent(() => import("../features/users/UserDirectoryPage"));
const UserListActions = lazyComponent(() => import("./UserListActions"));
const MaintenanceSummary = lazyComponent(
  () => import("../features/admin/operations/MaintenanceSummary"),
);
const AdminPage = lazyComponent(() => import("../features/admin/AdminPage"));
const OnboardingPage = lazyComponent(() => import("../features/invitations/OnboardingPage"));
const ForYouPage = lazyComponent(() => import("../features/mentions/ForYouPage"));
const ThreadList = lazyComponent(() => import("../features/threads/ThreadList"));
const SavedPage = lazyComponent(() => import("../features/saved/SavedPage"));
const SharePage = lazyComponent(() => import("../features/rooms/SharePage"));
const SettingsPage = lazyComponent(() => import("../features/settings/SettingsPage"));
const NotificationSettings = lazyComponent(
  () => import("../features/notifications/NotificationSettings"),
);
const ThreadPanel = lazyComponent(() => import("../features/threads/ThreadPanel"));
const ThreadConversation = lazyComponent(() => import("../features/threads/ThreadConversation"));
const ShortcutsDialog = lazyComponent(() => import("../features/settings/ShortcutsDialog"));

const onSeen = (roomId: string) => void dismissNotifications(roomId);

type FooterProps = ComponentProps<MessageSlots["Footer"]>;

function ReplyFooter({ message, awaitsReply }: FooterProps) {
  return (
    <>
      <Suspense fallback={BUTTONS_PLACEHOLDER}>
        {(message.buttons || pressedMessages.has(message.messageId)) && (
          <MessageButtons message={message} />
        )}
      </Suspense>
      <Reactions message={message} />
      {awaitsReply && !message.buttons && <QuickReplies message={message} />}
    </>
  );
}

function Footer(props: FooterProps) {
  const { message } = props;
  return (
    <>
      <ReplyFooter {...props} />
      <Suspense fallback={LINE_PLACEHOLDER}>
        {message.replies && <ThreadSummary message={message} />}
      </Suspense>
    </>
  );
}

/** As high as what comes in its place. */
const LINE_PLACEHOLDER = <span className="block h-6.5" />;
const BUTTONS_PLACEHOLDER = <span className="block h-12 md:h-9.5" />;

function Quote(props: { readonly roomId: string; readonly seq: number }) {
  return (
    <Suspense fallback={LINE_PLACEHOLDER}>
      <QuoteLine {...props} />
    </Suspense>
  );
}

function Thread(props: { readonly roomId: string; readonly rootSeq: number }) {
  return (
    <Suspense fallback={LINE_PLACEHOLDER}>
      <ThreadLabel {...props} />
    </Suspense>
  );
}

function Text(props: ComponentProps<MessageSlots["Text"]>) {
  return (
    <Editable message={props.message}>
      <MessageText {...props} />
    </Editable>
  );
}

const MESSAGE_SLOTS: MessageSlots = { Text, Footer, Quote, Thread };
/** In a thread it goes without saying what it is. */
const REPLY_SLOTS: MessageSlots = { ...MESSAGE_SLOTS, Footer: ReplyFooter, Thread: () => null };

const emojiSlot = (onChoose: (emoji: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPicker wordless onChoose={onChoose} />
  </Suspense>
);

/** For where other programs read the emoji too, which know none of the server's own. */
const plainEmojiSlot = (onChoose: (emoji: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPicker wordless plain onChoose={onChoose} />
  </Suspense>
);

function Tools(props: RoomSlotProps) {
  return (
    <Suspense>
      <MessageTools {...props} emojiSlot={emojiSlot} />
    </Suspense>
  );
}

/**
 * The list of rooms, a sheet of paper with a conversation or a page, and a panel beside that. On a
 * phone there is one of them at a time; where there is room for two, an open panel folds the list.
 */
export default function ChatPage(props: { readonly route: Route }) {
  return (
    <MentionContext value={UserMention}>
      <EmojiTextContext value={TextWithEmoji}>
        <ChatLayout {...props} />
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
    room && room.role !== null && route.page === "room" && route.panel ? route : undefined;
  // On a phone the list is a page of its own; elsewhere it stands beside one.
  const listAlone = width === "narrow" && route.page === "home";
  const isCovered = width === "narrow" && panelRoute !== undefined;
  const [showsShortcuts, setShowsShortcuts] = useState(false);
  useUnreadAlerts(roomId);
  usePageShortcuts(route, () => setShowsShortcuts(true));
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a link that is pressed by key is clicked too
    // biome-ignore lint/a11y/noStaticElementInteractions: what is clicked are the links in it
    <div onClick={handleInternalLink} className="flex h-full flex-col">
      <a
        href="#main"
        className="sr-only z-50 rounded-lg bg-accent px-4 py-2 font-semibold text-accent-ink focus:not-sr-only focus:fixed focus:top-2 focus:left-2"
      >
        {t("app.skip")}
      </a>
      <ConnectionBanner />
      <LazyUnsentBanner />
      <div className="flex min-h-0 flex-1">
        <div
          {...(listAlone ? { role: "main", id: "main" } : {})}
          className={cx(
            "min-h-0 w-full md:w-auto print:hidden",
            width === "narrow" && !listAlone && "hidden",
          )}
        >
          {listAlone && <h1 className="sr-only">{t("app.name")}</h1>}
          <Sidebar
            openRoomId={roomId}
            rail={panelRoute !== undefined && width === "middle"}
            searchSlot={(rail) => <SearchButton folded={rail} />}
            linksSlot={(rail) => <SidebarLinks rail={rail} />}
            promptSlot={<NotificationPrompt />}
            emptySlot={
              width === "narrow" ? <Welcome onlyUserSlot={<OnboardingLink />} /> : undefined
            }
            footerSlot={(rail) => (
              <SidebarFooter rail={rail} narrow={width === "narrow"} tabsSlot={<SidebarTabs />} />
            )}
          />
        </div>
        {!listAlone && (
          <div inert={isCovered} className="sheet flex min-h-0 min-w-0 flex-1">
            <CoveredContext value={isCovered}>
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
        {room && panelRoute && (
          <SidePanel key={room.roomId} room={room}>
            {panelRoute.root === undefined ? (
              <RoomDetails
                room={room}
                notificationsSlot={<RoomNotifications room={room} />}
                onClose={() => closePanel(room)}
              />
            ) : (
              <ThreadPane
                key={panelRoute.root}
                room={room}
                rootSeq={panelRoute.root}
                seq={panelRoute.seq}
              />
            )}
          </SidePanel>
        )}
      </div>
      <Suspense>
        {showsShortcuts && <ShortcutsDialog onClose={() => setShowsShortcuts(false)} />}
      </Suspense>
      <Toasts />
    </div>
  );
}

function MainPane({ route, width }: { readonly route: Route; readonly width: Width }) {
  const t = useT();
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
      return (
        <AdminPage
          actionsSlot={<UserListActions isManaging />}
          maintenanceSlot={
            <Suspense>
              <MaintenanceSummary />
            </Suspense>
          }
        />
      );
    case "foryou":
      return <ForYouPage threadsSlot={<ThreadList />} />;
    case "later":
      return <SavedPage />;
    case "start":
      return <OnboardingPage />;
    case "settings":
      return (
        <SettingsPage notificationsSlot={<NotificationSettings />} emojiSlot={plainEmojiSlot} />
      );
    case "share":
      return <SharePage />;
    default:
      return (
        <main id="main" tabIndex={-1} className="flex flex-1 overflow-y-auto outline-none">
          <h1 className="sr-only">{t("app.name")}</h1>
          {width !== "narrow" && <Welcome onlyUserSlot={<OnboardingLink />} />}
        </main>
      );
  }
}

function closePanel({ roomId }: Room): void {
  navigate({ page: "room", roomId }, "up");
}

/** Beside the conversation, on a phone in its place: what there is to know about it, or a thread. */
function SidePanel({ room, children }: { readonly room: Room; readonly children: ReactNode }) {
  const t = useT();
  const route = useRoute();
  const isThread = route.page === "room" && route.panel === "thread";
  return (
    <aside
      key={room.roomId}
      data-part="panel"
      aria-label={t(isThread ? "thread.title" : "room.details")}
      className="sheet fixed inset-0 z-30 flex flex-col [--around:var(--paper)] md:static md:z-auto md:w-88 md:shrink-0 wide:w-96"
    >
      <Suspense fallback={<Loading onClose={() => closePanel(room)} />}>{children}</Suspense>
    </aside>
  );
}

function ThreadPane({
  room,
  rootSeq,
  seq,
}: {
  readonly room: Room;
  readonly rootSeq: number;
  readonly seq: number | undefined;
}) {
  const { threads, reads } = useChat();
  const { roomId } = room;
  const readSeq = useServerList(threads.list, (all) => findThread(all, roomId, rootSeq)?.readSeq);
  return (
    <ThreadPanel room={room} rootSeq={rootSeq} onClose={() => closePanel(room)}>
      <ThreadConversation
        room={room}
        rootSeq={rootSeq}
        seq={seq}
        readSeq={readSeq}
        messageSlots={REPLY_SLOTS}
        Tools={Tools}
        onRead={(to) => reads.thread(roomId, rootSeq, to)}
      />
    </ThreadPanel>
  );
}

/** The list, the messages, where one writes, the panel: where F6 stops, or else where that is not. */
const REGIONS = [
  ["[data-part=list] [aria-current=page]", "[data-part=list] button"],
  ["#main [role=log]", "#main:not(:has([role=log]))"],
  ["#main textarea"],
  ["[data-part=panel] textarea", "[data-part=panel] button"],
];

/** Those that are on the page, from left to right. */
function visibleRegions(): readonly HTMLElement[] {
  return REGIONS.flatMap((selectors) => {
    const found = selectors.flatMap((selector) => [
      ...document.querySelectorAll<HTMLElement>(selector),
    ]);
    return found.find((item) => item.checkVisibility()) ?? [];
  });
}

/** Puts the focus on the next part of the page, or the one before. */
function focusRegion(step: 1 | -1): void {
  const parts = visibleRegions();
  const active = document.activeElement;
  const at = parts.findLastIndex(
    (part) => part === active || part.closest("[data-part]")?.contains(active),
  );
  const next = at < 0 && step < 0 ? parts.length - 1 : at + step;
  parts[(next + parts.length) % parts.length]?.focus();
}

function usePageShortcuts(route: Route, showShortcuts: () => void): void {
  useEffect(
    () =>
      onShortcuts({
        nextPart: () => focusRegion(1),
        previousPart: () => focusRegion(-1),
        shortcuts: showShortcuts,
        close: () => {
          if (route.page === "room" && route.panel !== undefined) {
            navigate({ page: "room", roomId: route.roomId }, "up");
          } else {
            focusPage();
          }
        },
      }),
    [route, showShortcuts],
  );
}
