import { useChat } from "@kodama/chat";
import type { Room } from "@kodama/client";
import { Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

/** Lets members pin, set the topic and add colleagues. Hidden in the rooms that ignore it. */
export function MembersManageSetting({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  if (room.managed || room.postsFrom === "admins") {
    return null;
  }
  const change = (membersManage: boolean) =>
    void chat.attempt(() => chat.rooms.update(room.roomId, { membersManage }));
  return (
    <div className="px-5 pt-3">
      <Setting label={t("membersManage.title")} hint={t("membersManage.hint")}>
        <Switch label={t("membersManage.title")} isOn={!!room.membersManage} onChange={change} />
      </Setting>
    </div>
  );
}
