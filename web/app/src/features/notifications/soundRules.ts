import type {
  Message,
  NotificationSettings,
  Room,
  RoomNotificationSettings,
  Self,
} from "@kodama/client";
import { mentionsUser } from "../../chat/store/mentions";
import { isMuted } from "../../chat/store/names";
import { localTimeAt } from "../users/workingHours";

/** Whether a message should play a sound, according to the account's and the room's settings. */
export function shouldPlaySound({
  message,
  room,
  self,
  general,
  own,
  now,
}: {
  readonly message: Message;
  readonly room: Room | undefined;
  readonly self: Self;
  readonly general: NotificationSettings;
  /** The room's own settings. */
  readonly own: RoomNotificationSettings | undefined;
  readonly now: Date;
}): boolean {
  if (message.userId === self.userId || isMuted(own, now.getTime()) || isQuietHours(general, now)) {
    return false;
  }
  switch (own?.level ?? general.level) {
    case "all":
      return true;
    case "mentions":
      return room?.roomType === "direct" || mentionsUser(message, self.userId);
    case "none":
      return false;
  }
}

/** Whether a time is within the user's quiet hours, which may span midnight. */
export function isQuietHours({ quietHours }: NotificationSettings, now: Date): boolean {
  if (!quietHours) {
    return false;
  }
  const { from, to, timeZone, days } = quietHours;
  const clock = localTimeAt(timeZone, now);
  if (clock === undefined || days?.includes(clock.day)) {
    return clock !== undefined;
  }
  const { time } = clock;
  return from < to ? from <= time && time < to : from <= time || time < to;
}
