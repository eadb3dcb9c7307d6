import { isDirectMessage, type Room, type User } from "@kodama/client";
import { Button } from "@kodama/ui";
import { isolateName, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { managesAsMember } from "../messages/permissions";
import { Warning } from "./Warning";

/** Explains why a mention notified no one, and offers to add the user if that is possible. */
export default function MissedMention({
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
  const state = user.deactivated
    ? "deactivated"
    : isMember
      ? "added"
      : absenceIn(room, user, isGuest);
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

/** Guests add no one. Members without a role add only colleagues, if the room allows it. */
function absenceIn(
  room: Room,
  user: User,
  isGuest: boolean,
): "guest" | "direct" | "askAdmin" | "absent" {
  if (isGuest) {
    return "guest";
  }
  const mayAdd =
    room.role !== "member" || (managesAsMember(room, false) && !user.guest && !user.bot);
  return isDirectMessage(room) ? "direct" : mayAdd ? "absent" : "askAdmin";
}
