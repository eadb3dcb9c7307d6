import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath, roomPath } from "../paths.js";
import type {
  Device,
  DeviceDelivery,
  EmailNotificationSettings,
  LargeChannelLevel,
  MessageDelivery,
  NotificationSettings,
  PushCapabilities,
  PushRequest,
  RoomNotificationSettings,
} from "../schemas.js";
import type { EmailNotificationChange } from "./types.js";

/** The `KodamaApi` methods for push and email notifications. */
export abstract class NotificationMethods extends ApiBase {
  /** Returns the push services that the server supports, and its VAPID public key. */
  pushOffer(options?: CallOptions): Promise<PushCapabilities> {
    return this.http.get("/push", options);
  }

  /** Returns the devices on which the user is signed in or receives push notifications. */
  devices(options?: CallOptions): Promise<readonly Device[]> {
    return this.http.list("/devices", "devices", options);
  }

  /**
   * Subscribes a device to push notifications for messages that no device has displayed. The
   * subscription lasts until the device's session ends.
   */
  subscribeDevice(
    deviceId: string,
    subscription: PushRequest,
    options?: CallOptions,
  ): Promise<void> {
    return this.http.put(pushPath(deviceId), toWire(subscription), options);
  }

  unsubscribeDevice(deviceId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(pushPath(deviceId), options);
  }

  /** Returns the caller's default notification settings, which each room can override. */
  notificationSettings(options?: CallOptions): Promise<NotificationSettings> {
    return this.http.get("/users/me/notifications", options);
  }

  /** Replaces the level and the quiet hours. Ignores the other fields. */
  setNotificationSettings(settings: NotificationSettings, options?: CallOptions): Promise<void> {
    const { level, quietHours } = settings;
    const body = { level, quiet_hours: quietHours ? toWire(quietHours) : null };
    return this.http.put("/users/me/notifications", body, options);
  }

  /** Replaces the words and phrases that count as a mention of the caller in new messages. */
  setNotificationKeywords(keywords: readonly string[], options?: CallOptions): Promise<void> {
    return this.http.put("/users/me/notifications/keywords", { keywords }, options);
  }

  /** Pauses push notifications, email and ringing on all devices, for at most a year. */
  pauseNotifications(until: string, options?: CallOptions): Promise<void> {
    return this.http.put("/users/me/notifications/pause", { until }, options);
  }

  resumeNotifications(options?: CallOptions): Promise<void> {
    return this.http.delete("/users/me/notifications/pause", options);
  }

  /** `default` selects `mentions`, unless the user has already made another choice. */
  setLargeChannelLevel(level: LargeChannelLevel | "default", options?: CallOptions): Promise<void> {
    return this.http.put("/users/me/notifications/large-channels", { level }, options);
  }

  roomNotificationSettings(
    roomId: string,
    options?: CallOptions,
  ): Promise<RoomNotificationSettings> {
    return this.http.get(`${roomPath(roomId)}/notifications`, options);
  }

  setRoomNotificationSettings(
    roomId: string,
    settings: RoomNotificationSettings,
    options?: CallOptions,
  ): Promise<void> {
    return this.http.put(`${roomPath(roomId)}/notifications`, toWire(settings), options);
  }

  /** Returns whether the caller was notified of a message of the last three days, and why. */
  messageDelivery(roomId: string, seq: number, options?: CallOptions): Promise<MessageDelivery> {
    return this.http.get(`${messagePath(roomId, seq)}/delivery`, options);
  }

  /** Notifies each of the caller's subscribed devices. The results can take 15 seconds. */
  async sendTestNotification(options?: CallOptions): Promise<readonly DeviceDelivery[]> {
    return (await this.http.post<{ devices: DeviceDelivery[] }>("/push/test", undefined, options))
      .devices;
  }

  emailNotificationSettings(options?: CallOptions): Promise<EmailNotificationSettings> {
    return this.http.get("/users/me/notifications/email", options);
  }

  /** Reports this device's language and IANA time zone, for email and Slack bots. */
  setLocale(language: string, timeZone: string, options?: CallOptions): Promise<void> {
    return this.http.put("/users/me/locale", { language, time_zone: timeZone }, options);
  }

  /** `language` is a BCP 47 tag. */
  changeEmailNotificationSettings(
    change: Omit<EmailNotificationChange, "language"> & { readonly language?: string },
    options?: CallOptions,
  ): Promise<void> {
    return this.http.patch("/users/me/notifications/email", change, options);
  }
}

function pushPath(deviceId: string): string {
  return `/devices/${encodeURIComponent(deviceId)}/push`;
}
