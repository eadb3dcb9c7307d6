import type { Room } from "@kodama/client";
import { TriangleAlert, X } from "lucide-react";
import type { ReactNode } from "react";
import { useState } from "react";
import { useStore } from "zustand";
import { useRoute } from "../../browser/router";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useName, useRoomName } from "../../chat/store/names";
import { useT } from "../../i18n/i18n";
import { isolateName, Sentence } from "../../i18n/Sentence";
import { useAction } from "../../requests/useAction";
import { Button, IconButton } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { type MentionWarning, mentionWarningsOf } from "./mentionWarnings";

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
  const route = useRoute();
  const openRoot = route.page === "room" ? route.root : undefined;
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
      {warnings.map((warning) => (
        <MissedMention
          key={warning.user.userId}
          room={room}
          userId={warning.user.userId}
          onDismiss={() => dismiss(warning)}
        />
      ))}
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

function MissedMention({
  room,
  userId,
  onDismiss,
}: {
  readonly room: Room;
  readonly userId: string;
  readonly onDismiss: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const adding = useAction();
  const isGuest = useIsGuest();
  const name = isolateName(useName(userId));
  const user = useChatState((state) => state.users.get(userId));
  // The loaded part of a large room may not include a new member.
  const [wasAdded, setWasAdded] = useState(false);
  const isMember = useChatState((state) => {
    const list = state.members.get(room.roomId);
    return list?.byId.has(userId) || (wasAdded && !list?.complete);
  });
  if (!user || user.former) {
    return null;
  }
  const state = user.deactivated ? "deactivated" : isMember ? "added" : absenceIn(room, isGuest);
  return (
    <Warning
      text={t(`warning.mention.${state}`, { name })}
      error={adding.error}
      onDismiss={onDismiss}
    >
      {state === "absent" && (
        <Button
          size="small"
          busy={adding.busy}
          onClick={() =>
            void adding.run(() => chat.members.invite(room.roomId, [user])).then(setWasAdded)
          }
        >
          {t("warning.add")}
        </Button>
      )}
    </Warning>
  );
}

/** Only the owner and the admins of a group or channel can add members, unless they are guests. */
function absenceIn(
  { roomType, role }: Room,
  isGuest: boolean,
): "guest" | "direct" | "askAdmin" | "absent" {
  if (isGuest) {
    return "guest";
  }
  return roomType === "direct" ? "direct" : role === "member" ? "askAdmin" : "absent";
}

function Warning({
  text,
  error = null,
  onDismiss,
  children,
}: {
  readonly text: string;
  readonly error?: string | null;
  readonly onDismiss?: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  return (
    <div role="note" className="mx-auto w-full max-w-column px-3 pb-1.5 md:px-4">
      <div className="flex items-center gap-2.5 rounded-xl bg-warn-soft py-1 pr-1 pl-3 text-sm text-warn-ink">
        <TriangleAlert size={17} aria-hidden="true" className="shrink-0" />
        <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 gap-y-1.5 py-1 wrap-anywhere">
          <Sentence text={text} />
          {children}
        </div>
        {onDismiss && (
          <IconButton label={t("warning.dismiss")} onClick={onDismiss} className="max-md:size-11">
            <X size={16} aria-hidden="true" />
          </IconButton>
        )}
      </div>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </div>
  );
}
