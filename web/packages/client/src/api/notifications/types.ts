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
  readonly language?: "en" | "ja" | undefined;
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
}

export interface RoomNotificationSettings {
  /** `null` selects the user's default level. */
  readonly level?: NotificationLevel | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}
