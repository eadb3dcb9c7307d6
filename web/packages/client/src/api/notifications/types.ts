/** A push notification service. */
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";

export interface PushCapabilities {
  readonly kinds: readonly PushKind[];
  /** The `applicationServerKey` of `PushManager.subscribe`. */
  readonly vapidPublicKey: string;
}

/** A user's device. `signedInAt` is null without a session, and `push` without a subscription. */
export interface Device {
  readonly deviceId: string;
  readonly signedInAt: string | null;
  readonly push: PushKind | null;
}

/** A push subscription for a device. */
export interface PushRequest {
  readonly kind: PushKind;
  /**
   * A browser's `PushSubscription.toJSON()`, or the token from another push service. An Android app
   * that displays notifications itself sets `payload` to `data`.
   */
  readonly subscription?:
    | PushSubscriptionJSON
    | { readonly token: string; readonly payload?: "notification" | "data" | undefined }
    | undefined;
  readonly language?: string | undefined;
}

/** `mentions` covers direct messages and messages that mention the user as `@username`. */
export type NotificationLevel = "all" | "mentions" | "none";

export interface NotificationSettings {
  readonly level: NotificationLevel;
  /**
   * `from` and `to` are local times in `timeZone`, such as `22:30`. `days` lists the weekdays that
   * are quiet all day; 1 is Monday.
   */
  readonly quietHours?:
    | {
        readonly from: string;
        readonly to: string;
        readonly timeZone: string;
        readonly days?: readonly number[] | null | undefined;
      }
    | null
    | undefined;
  /** Set with `setNotificationKeywords`; absent if there are none. */
  readonly keywords?: readonly string[] | undefined;
  /** Set with `pauseNotifications`; absent unless notifications are paused. */
  readonly pausedUntil?: string | undefined;
  /** Set with `setLargeChannelLevel`; absent until then, which means `all`. */
  readonly largeChannelLevel?: LargeChannelLevel | undefined;
}

/** Replaces the account's level `all` in channels with more than 100 members. */
export type LargeChannelLevel = "all" | "mentions";

export interface RoomNotificationSettings {
  /** `null` selects the user's default level. */
  readonly level?: NotificationLevel | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}

/** Explains whether a user was notified of a message. It has no message content. */
export interface MessageDelivery {
  readonly roomId: string;
  readonly roomName?: string;
  readonly seq: number;
  readonly authorId: string;
  readonly storedAt: string;
  /** Whether the user has read the message by now. */
  readonly read: boolean;
  /** The result, or the rule that suppressed the notification. Treat other values as `unknown`. */
  readonly status:
    | "sent"
    | "failed"
    | "pending"
    | "quiet_hours"
    | "cancelled"
    | "expired"
    | "shown"
    | "read"
    | "no_device"
    | "own_message"
    | "not_member"
    | "imported"
    | "silent"
    | "deleted"
    | "blocked"
    | "muted"
    | "room_off"
    | "notifications_off"
    | "mentions_only"
    | "thread_not_followed"
    | "too_old"
    | "unknown";
  /** The planned end of the pause that caused the status `notifications_off`. */
  readonly pausedUntil?: string;
  readonly devices: readonly DeviceDelivery[];
}

export interface DeviceDelivery {
  readonly deviceId: string;
  /** The client of the device's session, as in the list of sessions. */
  readonly client?: string;
  /** Absent if the device is not subscribed. */
  readonly push?: PushKind;
  /** True if the device reported the message as delivered; absent if there is no such record. */
  readonly received?: boolean;
  /** The result of the push notification; absent if there was none. */
  readonly outcome?:
    | "accepted"
    | "rejected"
    | "gone"
    | "unavailable"
    | "misconfigured"
    | "quiet_hours"
    | "pending";
  /** The push service's status code or error, in English. */
  readonly detail?: string;
  readonly at?: string;
  readonly retryAt?: string;
}

/** Email for missed mentions and direct messages. */
export interface EmailNotificationSettings {
  readonly enabled: boolean;
  /** Whether the server sends such email and the account has an address. */
  readonly available: boolean;
  /** `en` for every language but Japanese. Use `languageTag` instead. */
  readonly language: "en" | "ja";
  /** The BCP 47 tag of the language; absent before server 0.4.0. */
  readonly languageTag?: string;
  /** The seconds that a message must stay unread; absent if the server sends no such email. */
  readonly delayS?: number;
}

/** Absent fields are unchanged. */
export type EmailNotificationChange = Partial<
  Pick<EmailNotificationSettings, "enabled" | "language">
>;
