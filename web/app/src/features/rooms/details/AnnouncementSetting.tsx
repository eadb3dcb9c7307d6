import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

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
