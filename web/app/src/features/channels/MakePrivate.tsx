import { roomTitle, useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { Lock } from "lucide-react";
import { useState } from "react";

/** Lets the owner of a channel turn it into a private channel. */
export function MakePrivate({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      {room.roomType === "channel" && room.role === "owner" && (
        <div className="px-5 py-2">
          <Button onClick={() => setAsking(true)}>
            <Lock size={16} aria-hidden="true" />
            <span>{t("room.makePrivate")}</span>
          </Button>
        </div>
      )}
      {isAsking && (
        <ConfirmDialog
          title={t("room.makePrivate.title", { name: roomTitle(room, t) })}
          hint={t("room.makePrivate.hint")}
          action={t("room.makePrivate")}
          onClose={() => setAsking(false)}
          onConfirm={() => chat.rooms.update(room.roomId, { makePrivate: true })}
        />
      )}
    </>
  );
}
