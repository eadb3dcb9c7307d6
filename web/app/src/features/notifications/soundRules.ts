import {
  type ChatState,
  type ChatStore,
  hasGroupMention,
  isHiddenByBlock,
  isMuted,
  isUnreadMention,
  mentionsUser,
} from "@kodama/chat";
import { localTimeAt } from "@kodama/chat/users";
import {
  isDirectMessage,
  type Message,
  type NotificationSettings,
  type Room,
  type RoomNotificationSettings,
  type Self,
} from "@kodama/client";
import { defaultLevel, LARGE_CHANNEL_MEMBERS } from "./largeChannels";

/** A mention that the server confirms later than this plays no sound. */
const CONFIRMATION_TIMEOUT_MS = 15_000;

/**
 * Calls `play` once if a new message should play a sound. For `@handle`, `@here` and keywords, that
 * may be known only after the room's unread mentions have been fetched.
 */
export function whenAudible(message: Message, store: ChatStore, play: () => void): void {
  const isAudible = (state: ChatState) => {
    const { rooms, self, notificationSettings: general } = state;
    const room = rooms.get(message.roomId);
    return (
      general !== null &&
      !isHiddenByBlock(state, message) &&
      shouldPlaySound({
        message,
        room,
        self,
        general,
        own: room?.notificationSettings,
        now: new Date(),
      })
    );
  };
  if (isAudible(store.getState())) {
    play();
  } else if (hasGroupMention(message) || store.getState().notificationSettings?.keywords?.length) {
    const stop = store.subscribe((state) => {
      if (isUnreadMention(state.rooms.get(message.roomId), message.seq)) {
        stop();
        if (isAudible(state)) {
          play();
        }
      }
    });
    setTimeout(stop, CONFIRMATION_TIMEOUT_MS);
  }
}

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
  const isPaused = Date.parse(general.pausedUntil ?? "") > now.getTime();
  if (
    message.userId === self.userId ||
    isPaused ||
    isMuted(own, now.getTime()) ||
    isQuietHours(general, now)
  ) {
    return false;
  }
  switch (own?.level ?? defaultLevel(room, general)) {
    case "all":
      return true;
    case "mentions":
      return (
        (room && isDirectMessage(room) && room.membersCount <= LARGE_CHANNEL_MEMBERS) ||
        mentionsUser(message, self.userId) ||
        isUnreadMention(room, message.seq)
      );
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
