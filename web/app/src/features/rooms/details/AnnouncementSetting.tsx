import type { Room } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Setting, Switch } from "@kodama/react/internal/ui/Setting";

/** Restricts posting to the room's admins. */
export function AnnouncementSetting({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const change = (isOn: boolean) =>
    void chat.attempt(() =>
      chat.rooms.update(room.roomId, { postsFrom: isOn ? "admins" : "members" }),
    );
  return (
    <div className="px-5 pt-3">
      <Setting label={t("postsFrom.admins")} hint={t("postsFrom.hint")}>
        <Switch
          label={t("postsFrom.admins")}
          isOn={room.postsFrom === "admins"}
          onChange={change}
        />
      </Setting>
    </div>
  );
}
