import type { NotificationLevel, Room, RoomNotificationSettings } from "@kodama/client";
import { Bell, BellOff, CheckCheck } from "lucide-react";
import { useChat, useChatState } from "../../chat/context";
import { markRoomsRead } from "../../chat/store/markAsRead";
import { withUpdate } from "../../chat/store/rooms";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { SegmentedControl } from "../../ui/SegmentedControl";
import { defaultLevel } from "./largeChannels";

const MUTE_HOURS = 8;

/** The notification settings of one room. Changes are saved immediately. */
export default function RoomNotifications({ room }: { readonly room: Room }) {
  const t = useT();
  const dates = useDates();
  const chat = useChat();
  const { api } = chat.client;
  const { roomId, notificationSettings: settings = {} } = room;
  // The account's level applies unless the room overrides it.
  const general = useChatState((state) => defaultLevel(room, state.notificationSettings));
  const saving = useAction();
  const marking = useAction();
  const error = saving.error ?? marking.error;
  const save = (changed: RoomNotificationSettings) =>
    void saving.run(async () => {
      await api.setRoomNotificationSettings(roomId, changed);
      chat.rooms.invalidate(roomId);
      chat.store.setState(({ rooms }) => ({
        rooms: withUpdate(rooms, roomId, (known) => ({ ...known, notificationSettings: changed })),
      }));
    });
  const mutedUntil = settings.mutedUntil ? new Date(settings.mutedUntil) : null;
  const isMuted = mutedUntil !== null && mutedUntil.getTime() > Date.now();
  const mute = () =>
    save({
      ...settings,
      mutedUntil: isMuted ? null : new Date(Date.now() + MUTE_HOURS * 3_600_000).toISOString(),
    });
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
        onChange={(level) => save({ ...settings, level: level === general ? null : level })}
      />
      <Button kind="quiet" size="small" busy={saving.busy} onClick={mute} className="-ml-2.5">
        {isMuted ? (
          <Bell size={18} strokeWidth={1.75} aria-hidden="true" />
        ) : (
          <BellOff size={18} strokeWidth={1.75} aria-hidden="true" />
        )}
        <span>
          {isMuted
            ? t("notify.unmute", { time: dates.time(mutedUntil) })
            : t("notify.mute", { hours: MUTE_HOURS })}
        </span>
      </Button>
      {(room.unread > 0 || !!room.unreadMentions) && (
        <div>
          <Button
            kind="quiet"
            size="small"
            busy={marking.busy}
            onClick={() => void marking.run(() => markRoomsRead(chat, [room]))}
            className="-ml-2.5"
          >
            <CheckCheck size={18} strokeWidth={1.75} aria-hidden="true" />
            <span>{t("room.markRead")}</span>
          </Button>
        </div>
      )}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </section>
  );
}
