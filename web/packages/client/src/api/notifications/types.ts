/** How a notification reaches a device. */
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";

export interface PushCapabilities {
  readonly kinds: readonly PushKind[];
  /** The `applicationServerKey` of `PushManager.subscribe`. */
  readonly vapidPublicKey: string;
}

/** `null` for what a device does not have: a sign-in of its own, notifications. */
export interface Device {
  readonly deviceId: string;
  readonly signedInAt: string | null;
  readonly push: PushKind | null;
}

/** Where to notify a device. */
export interface PushRequest {
  readonly kind: PushKind;
  /**
   * A browser's `PushSubscription.toJSON()`, or the token that another service has given. An Android app that shows
   * notifications itself asks for `data`.
   */
  readonly subscription?:
    | PushSubscriptionJSON
    | { readonly token: string; readonly payload?: "notification" | "data" | undefined }
    | undefined;
  readonly language?: "en" | "ja" | undefined;
}

/** `mentions` is direct messages, and those that name the user as `@username`. */
export type NotificationLevel = "all" | "mentions" | "none";

export interface NotificationSettings {
  readonly level: NotificationLevel;
  /** Times such as `22:30`, by the clock of the time zone; `days`, 1 for Monday, are quiet as a whole. */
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
  /** `null` for what the user wants in general. */
  readonly level?: NotificationLevel | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}
