import { Suspense, useEffect } from "react";
import type { Width } from "../browser/page";
import { type InboxRoute, interceptNavigation } from "../browser/router";
import { useChat, useChatState } from "../chat/context";
import { closeContext, openContext } from "../features/inbox/context";
import { InboxPage } from "../features/inbox/InboxPage";
import { RoomPanel } from "../features/inbox/RoomPanel";
import { OnboardingLink } from "../features/invitations/OnboardingLink";
import { MessageDialogs } from "../features/messages/dialogs/MessageDialogs";
import { dismissNotifications } from "../features/notifications/push";
import { Welcome } from "../features/rooms/Welcome";
import { useT } from "../i18n/i18n";
import { Loading } from "../ui/Loading";
import { onShortcuts } from "../ui/shortcuts";
import { MESSAGE_SLOTS, REPLY_SLOTS, Tools } from "./messageSlots";
import { RoomPage } from "./RoomPage";
import { ThreadPane } from "./SidePanel";

const CARD_SLOTS = { room: MESSAGE_SLOTS, thread: REPLY_SLOTS, Tools };
const NoHeader = () => null;

/** The inbox, and beside it the room or thread of a card. On phones that covers the inbox. */
export default function InboxPane({
  route,
  width,
}: {
  readonly route: InboxRoute;
  readonly width: Width;
}) {
  const t = useT();
  const chat = useChat();
  const { context } = route;
  const room = useChatState(({ rooms }) => rooms.get(context?.roomId ?? ""));
  const isOpen = !!context && !!room?.role;
  const threadRoomId = isOpen && context.root ? context.roomId : undefined;
  // Elsewhere, the room beside a thread keeps the members current.
  useEffect(() => (threadRoomId ? chat.show(threadRoomId) : undefined), [chat, threadRoomId]);
  useEffect(() => (isOpen ? onShortcuts({ close: closeContext }) : undefined), [isOpen]);
  useEffect(
    () =>
      chat.client.on(
        "read",
        ({ roomId, userId }) => userId === chat.client.userId && dismissNotifications(roomId),
      ),
    [chat],
  );
  useEffect(
    () =>
      interceptNavigation((to) => {
        const isThread =
          to.page === "room" &&
          to.panel === "thread" &&
          !!chat.store.getState().rooms.get(to.roomId)?.role;
        if (isThread) {
          openContext(to);
        }
        return isThread;
      }),
    [chat],
  );
  return (
    <>
      <div inert={isOpen && width === "narrow"} className="flex min-w-0 flex-1">
        <InboxPage
          route={route}
          slots={CARD_SLOTS}
          welcomeSlot={<Welcome onlyUserSlot={<OnboardingLink />} />}
        />
      </div>
      {isOpen && (
        <aside
          key={`${room.roomId}/${context.root}`}
          data-part="panel"
          aria-label={t(context.root ? "thread.title" : "inbox.context")}
          className="flex flex-col border-line [--around:var(--paper)] max-md:absolute max-md:inset-0 max-md:z-30 max-md:bg-paper md:w-1/2 md:max-w-column md:border-s"
        >
          <Suspense fallback={<Loading onClose={closeContext} />}>
            {context.root ? (
              <ThreadPane
                room={room}
                rootSeq={context.root}
                seq={context.seq}
                onClose={closeContext}
              />
            ) : (
              <RoomPanel room={room}>
                <RoomPage
                  embedded
                  roomId={room.roomId}
                  seq={context.seq}
                  onSeen={dismissNotifications}
                  messageSlots={MESSAGE_SLOTS}
                  Header={NoHeader}
                  Tools={Tools}
                />
              </RoomPanel>
            )}
          </Suspense>
        </aside>
      )}
      <MessageDialogs />
    </>
  );
}
