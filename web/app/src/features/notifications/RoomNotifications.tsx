import { useChat, useChatState } from "@kodama/chat";
import type { NotificationLevel, Room, RoomNotificationSettings } from "@kodama/client";
import { ErrorNotice, SegmentedControl } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { defaultLevel } from "./largeChannels";
import { changeRoomSettings } from "./roomSettings";

/** The notification settings of one room. Changes are saved immediately. */
export default function RoomNotifications({ room }: { readonly room: Room }) {
  const t = useT();

  const chat = useChat();

  const { roomId, notificationSettings: settings = {} } = room;
  // The account's level applies unless the room overrides it.

  const general = useChatState((state) => defaultLevel(room, state.notificationSettings));
  const { run, error } = useAction();
  const save = (change: RoomNotificationSettings) =>
    void run(() => changeRoomSettings(chat, roomId, change));

  return (
    <section className="px-5 pb-3">
      <SegmentedControl<NotificationLevel>
        label={t("notify.title")}
        value={settings.level ?? general}
        options={[
          { value: "all", label: t("notify.all") },
          { value: "mentions", label: t("notify.mentions") },
          { value: "none", label: t("notify.none") },
        ]}
        onChange={(level) => save({ level: level === general ? null : level })}
      />

      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </section>
  );
}
