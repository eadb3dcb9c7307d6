import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type {
  Device,
  NotificationSettings,
  PushCapabilities,
  PushRequest,
  RoomNotificationSettings,
} from "./types.js";

/** The `KodamaApi` methods for push notifications. */
export abstract class NotificationMethods extends ApiBase {
  /** How this server can notify, and its key for browsers. */
  pushOffer(options?: CallOptions): Promise<PushCapabilities> {
    return this.http.get("/push", options);
  }

  /** Where the user is signed in or notified. */
  devices(options?: CallOptions): Promise<readonly Device[]> {
    return this.http.list("/devices", "devices", options);
  }

  /** Has a device notified of what no device shows; until its sign-in ends. */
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

  /** What the caller wants to be notified of, where a room says nothing else. */
  notificationSettings(options?: CallOptions): Promise<NotificationSettings> {
    return this.http.get("/users/me/notifications", options);
  }

  setNotificationSettings(settings: NotificationSettings, options?: CallOptions): Promise<void> {
    const { level, quietHours } = settings;
    const body = { level, quiet_hours: quietHours ? toWire(quietHours) : null };
    return this.http.put("/users/me/notifications", body, options);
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
}

function pushPath(deviceId: string): string {
  return `/devices/${encodeURIComponent(deviceId)}/push`;
}
