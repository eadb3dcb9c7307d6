import type { Room } from "@kodama/client";
import { type ComponentProps, type ReactNode, Suspense, useEffect, useState } from "react";
import { CoveredContext, useWidth, type Width } from "../browser/page";
import { followHere, navigate, type Route, useRoute } from "../browser/router";
import { useChat, useChatState } from "../chat/context";
import { useListed } from "../chat/store/serverList";
import { find } from "../chat/store/threads";
import { Editable, loadRecovery, Unsent } from "../features/composer/editor/Recoverable";
import { EmojiWords } from "../features/emoji/EmojiGlyph";
import { pressed } from "../features/integrations/bots/pressedMessages";
import { StartLink } from "../features/invitations/OnboardingLink";
import { MessageText } from "../features/messages/MessageText";
import { Pins } from "../features/messages/Pins";
import { Answers } from "../features/messages/QuickReplies";
import { Reactions } from "../features/messages/Reactions";
import { NotificationOffer } from "../features/notifications/NotificationPrompt";
import { dismiss } from "../features/notifications/push";
import { useNews } from "../features/notifications/useUnreadAlerts";
import { RoomItem } from "../features/rooms/RoomItem";
import { Sidebar } from "../features/rooms/Sidebar";
import { Welcome } from "../features/rooms/Welcome";
import { SearchButton } from "../features/search/SearchButton";
import { SearchPage } from "../features/search/SearchPage";
import { Foot } from "../features/settings/SidebarFooter";
import { SignOutFallback } from "../features/settings/SignOutFallback";
import { ConversationAt } from "../features/timeline/Conversation";
import type { MessageSlots, RoomSlotProps } from "../features/timeline/slots";
import { NameInText } from "../features/users/UserMention";
import { useT } from "../i18n/i18n";
import { NameContext, WordsContext } from "../markdown/Markdown";
import { cx } from "../ui/classes";
import { focusPage } from "../ui/focus";
import { Loading } from "../ui/Loading";
import { later } from "../ui/lazy";
import { onCommands } from "../ui/shortcuts";
import { ConnectionBanner } from "./ConnectionBanner";
import { Places, PlaceTabs } from "./SidebarLinks";
import { Notices } from "./Toasts";

// What is not needed for a talk comes when it is asked for.
const QuoteLine = later(() => import("../features/messages/Quote"));
const ThreadMark = later(() => import("../features/threads/ThreadLabel"));
const RepliesLine = later(() => import("../features/threads/ThreadSummary"));
const Buttons = later(() => import("../features/integrations/bots/MessageButtons"));
const MessageTools = later(() =>
  // Preloads the editor, so that it works after the user goes offline.
  import("../features/messages/MessageTools").finally(() => void loadRecovery().catch(() => null)),
);
const EmojiPanel = later(() => import("../features/emoji/EmojiPicker"));
const Details = later(() => import("../features/rooms/RoomDetails"));
const RoomNotifications = later(() => import("../features/notifications/RoomNotifications"));
const PeoplePage = later(() => import("../features/users/UserDirectoryPage"));
const PeopleActions = later(() => import("./UserListActions"));
const Glance = later(() => import("../features/admin/operations/MaintenanceSummary"));
const ManagePage = later(() => import("../features/admin/AdminPage"));
const StartPage = later(() => import("../features/invitations/OnboardingPage"));
const ForYouPage = later(() => import("../features/mentions/ForYouPage"));
const ThreadList = later(() => import("../features/threads/ThreadList"));
const SavedPage = later(() => import("../features/saved/SavedPage"));
const SharePage = later(() => import("../features/rooms/SharePage"));
const SettingsPage = later(() => import("../features/settings/SettingsPage"));
const NotificationSettings = later(() => import("../features/notifications/NotificationSettings"));
const ThreadPanel = later(() => import("../features/threads/ThreadPanel"));
const ThreadTalk = later(() => import("../features/threads/ThreadConversation"));
const ShortcutsDialog = later(() => import("../features/settings/ShortcutsDialog"));

const onSeen = (roomId: string) => void dismiss(roomId);

type UnderProps = ComponentProps<MessageSlots["Under"]>;

function UnderReply({ message, isAsked }: UnderProps) {
  return (
    <>
      <Suspense fallback={BUTTONS}>
        {(message.buttons || pressed.has(message.messageId)) && <Buttons message={message} />}
      </Suspense>
      <Reactions message={message} />
      {isAsked && !message.buttons && <Answers message={message} />}
    </>
  );
}

function Under(props: UnderProps) {
  const { message } = props;
  return (
    <>
      <UnderReply {...props} />
      <Suspense fallback={LINE}>{message.replies && <RepliesLine message={message} />}</Suspense>
    </>
  );
}

/** As high as what comes in its place. */
const LINE = <span className="block h-6.5" />;
const BUTTONS = <span className="block h-12 md:h-9.5" />;

function Quote(props: { readonly roomId: string; readonly seq: number }) {
  return (
    <Suspense fallback={LINE}>
      <QuoteLine {...props} />
    </Suspense>
  );
}

function Thread(props: { readonly roomId: string; readonly rootSeq: number }) {
  return (
    <Suspense fallback={LINE}>
      <ThreadMark {...props} />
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

const MESSAGE_SLOTS: MessageSlots = { Text, Under, Quote, Thread };
/** In a thread it goes without saying what it is. */
const REPLY_SLOTS: MessageSlots = { ...MESSAGE_SLOTS, Under: UnderReply, Thread: () => null };

const emojiSlot = (onChoose: (sign: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPanel wordless onChoose={onChoose} />
  </Suspense>
);

/** For where other programs read the emoji too, which know none of the server's own. */
const plainEmojiSlot = (onChoose: (sign: string) => void) => (
  <Suspense fallback={<Loading />}>
    <EmojiPanel wordless plain onChoose={onChoose} />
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
    <NameContext value={NameInText}>
      <WordsContext value={EmojiWords}>
        <Chats {...props} />
      </WordsContext>
    </NameContext>
  );
}

function Chats({ route }: { readonly route: Route }) {
  const t = useT();
  const width = useWidth();
  const roomId = route.page === "room" ? route.roomId : undefined;
  const room = useChatState((state) =>
    roomId === undefined ? undefined : state.rooms.get(roomId),
  );
  const panelled =
    room && room.role !== null && route.page === "room" && route.panel ? route : undefined;
  // On a phone the list is a page of its own; elsewhere it stands beside one.
  const listAlone = width === "narrow" && route.page === "home";
  const isCovered = width === "narrow" && panelled !== undefined;
  const [showsKeys, setShowsKeys] = useState(false);
  useNews(roomId);
  useKeys(route, () => setShowsKeys(true));
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a link that is pressed by key is clicked too
    // biome-ignore lint/a11y/noStaticElementInteractions: what is clicked are the links in it
    <div onClick={followHere} className="flex h-full flex-col">
      <a
        href="#main"
        className="sr-only z-50 rounded-lg bg-accent px-4 py-2 font-semibold text-accent-ink focus:not-sr-only focus:fixed focus:top-2 focus:left-2"
      >
        {t("app.skip")}
      </a>
      <ConnectionBanner />
      <Unsent />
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
            rail={panelled !== undefined && width === "middle"}
            searchSlot={(rail) => <SearchButton folded={rail} />}
            placesSlot={(rail) => <Places rail={rail} />}
            offerSlot={<NotificationOffer />}
            emptySlot={width === "narrow" ? <Welcome aloneSlot={<StartLink />} /> : undefined}
            footSlot={(rail) => (
              <Foot rail={rail} narrow={width === "narrow"} tabsSlot={<PlaceTabs />} />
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
                <Sheet route={route} width={width} />
              </Suspense>
            </CoveredContext>
          </div>
        )}
        {room && panelled && (
          <Panel key={room.roomId} room={room}>
            {panelled.root === undefined ? (
              <Details
                room={room}
                notificationsSlot={<RoomNotifications room={room} />}
                onClose={() => closePanel(room)}
              />
            ) : (
              <ThreadBeside
                key={panelled.root}
                room={room}
                rootSeq={panelled.root}
                seq={panelled.seq}
              />
            )}
          </Panel>
        )}
      </div>
      <Suspense>{showsKeys && <ShortcutsDialog onClose={() => setShowsKeys(false)} />}</Suspense>
      <Notices />
    </div>
  );
}

function Sheet({ route, width }: { readonly route: Route; readonly width: Width }) {
  const t = useT();
  switch (route.page) {
    case "room":
      return (
        <ConversationAt
          roomId={route.roomId}
          seq={route.panel === undefined ? route.seq : undefined}
          onSeen={onSeen}
          messageSlots={MESSAGE_SLOTS}
          Head={Pins}
          Tools={Tools}
        />
      );
    case "search":
      return <SearchPage Room={RoomItem} />;
    case "people":
      return <PeoplePage actionsSlot={<PeopleActions />} />;
    case "manage":
      return (
        <ManagePage
          actionsSlot={<PeopleActions isManaging />}
          upkeepSlot={
            <Suspense>
              <Glance />
            </Suspense>
          }
        />
      );
    case "foryou":
      return <ForYouPage threadsSlot={<ThreadList />} />;
    case "later":
      return <SavedPage />;
    case "start":
      return <StartPage />;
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
          {width !== "narrow" && <Welcome aloneSlot={<StartLink />} />}
        </main>
      );
  }
}

function closePanel({ roomId }: Room): void {
  navigate({ page: "room", roomId }, "up");
}

/** Beside the conversation, on a phone in its place: what there is to know about it, or a thread. */
function Panel({ room, children }: { readonly room: Room; readonly children: ReactNode }) {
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

function ThreadBeside({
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
  const readSeq = useListed(threads.list, (all) => find(all, roomId, rootSeq)?.readSeq);
  return (
    <ThreadPanel room={room} rootSeq={rootSeq} onClose={() => closePanel(room)}>
      <ThreadTalk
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
const PARTS = [
  ["[data-part=list] [aria-current=page]", "[data-part=list] button"],
  ["#main [role=log]", "#main:not(:has([role=log]))"],
  ["#main textarea"],
  ["[data-part=panel] textarea", "[data-part=panel] button"],
];

/** Those that are on the page, from left to right. */
function partsInSight(): readonly HTMLElement[] {
  return PARTS.flatMap((ways) => {
    const found = ways.flatMap((way) => [...document.querySelectorAll<HTMLElement>(way)]);
    return found.find((one) => one.checkVisibility()) ?? [];
  });
}

/** Puts the focus on the next part of the page, or the one before. */
function goToPart(step: 1 | -1): void {
  const parts = partsInSight();
  const active = document.activeElement;
  const at = parts.findLastIndex(
    (part) => part === active || part.closest("[data-part]")?.contains(active),
  );
  const next = at < 0 && step < 0 ? parts.length - 1 : at + step;
  parts[(next + parts.length) % parts.length]?.focus();
}

function useKeys(route: Route, showKeys: () => void): void {
  useEffect(
    () =>
      onCommands({
        nextPart: () => goToPart(1),
        previousPart: () => goToPart(-1),
        shortcuts: showKeys,
        close: () => {
          if (route.page === "room" && route.panel !== undefined) {
            navigate({ page: "room", roomId: route.roomId }, "up");
          } else {
            focusPage();
          }
        },
      }),
    [route, showKeys],
  );
}
