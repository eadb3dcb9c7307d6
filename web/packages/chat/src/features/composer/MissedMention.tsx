import { isDirectMessage, type Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { isolateName, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useName } from "../../chat/store/names";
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
function absenceIn(room: Room, isGuest: boolean): "guest" | "direct" | "askAdmin" | "absent" {
  if (isGuest) {
    return "guest";
  }
  return isDirectMessage(room) ? "direct" : room.role === "member" ? "askAdmin" : "absent";
}
