import type { Room } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { contextOf, useRouteValue } from "@kodama/ui/browser";
import { isolateName, useT } from "@kodama/ui/i18n";
import { Suspense } from "react";
import { useStore } from "zustand";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useRoomName } from "../../chat/store/names";
import { type MentionWarning, mentionWarningsOf } from "./mentionWarnings";
import { Warning } from "./Warning";

const MissedMention = lazyComponent(() => import("./MissedMention"));

/** Warns the sender, above the composer, about users their messages do not reach, and about guests. */
export default function DeliveryWarnings({
  room,
  rootSeq,
}: {
  readonly room: Room;
  /** Set for the composer of a thread. */
  readonly rootSeq?: number;
}) {
  const store = mentionWarningsOf(useChat());
  const openRoot = useRouteValue(
    (route) => (route.page === "room" ? route : contextOf(route))?.root,
  );
  // The open thread shows its own warnings, and the room shows all others.
  const warnings = useStore(store).filter(
    ({ message, user }) =>
      message.roomId === room.roomId &&
      user.userId !== room.peer?.userId &&
      ((message.threadSeq ?? message.seq) === openRoot) === (rootSeq !== undefined),
  );
  const dismiss = (warning: MentionWarning) =>
    store.setState((all) => all.filter((item) => item !== warning), true);
  return (
    <div
      aria-live="polite"
      className="quiet-scroll max-h-[35dvh] shrink-0 overflow-y-auto print:hidden"
    >
      <GuestNotice room={room} />
      {!room.archived && <NoRecipient room={room} />}
      <Suspense>
        {warnings.map((warning) => (
          <MissedMention
            key={warning.user.userId}
            room={room}
            userId={warning.user.userId}
            onDismiss={() => dismiss(warning)}
          />
        ))}
      </Suspense>
    </div>
  );
}

/** Reminds regular users that guests read this room. */
function GuestNotice({ room }: { readonly room: Room }) {
  const t = useT();
  const isGuest = useIsGuest();
  const list = useChatState((state) => state.members.get(room.roomId));
  // Profile changes keep the loaded members current, but not the server's flag.
  const hasGuests =
    [...(list?.byId.values() ?? [])].some(({ guest, deactivated }) => guest && !deactivated) ||
    (list?.hasGuests && !list.complete);
  return (
    hasGuests &&
    !isGuest && (
      <p
        role="note"
        className="mx-auto w-full max-w-column px-6 pb-1 text-xs text-ink-soft md:px-7"
      >
        {t("composer.guests")}
      </p>
    )
  );
}

/** Shown while every other member of the room is deactivated or removed. */
function NoRecipient({ room }: { readonly room: Room }) {
  const t = useT();
  const name = isolateName(useRoomName(room));
  const allDeactivated = useChatState(({ members, self }) => {
    const list = members.get(room.roomId);
    if (!list?.complete || list.byId.size < 2) {
      return false;
    }
    for (const { userId, deactivated } of list.byId.values()) {
      if (!deactivated && userId !== self.userId) {
        return false;
      }
    }
    return true;
  });
  if (room.peer?.former) {
    return <Warning text={t("warning.removed")} />;
  }
  if (room.peer) {
    return room.peer.deactivated && <Warning text={t("warning.deactivated", { name })} />;
  }
  return allDeactivated && <Warning text={t("warning.allDeactivated")} />;
}
