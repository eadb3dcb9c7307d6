import { type HttpClient, withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import type { NewEvent } from "../../live-events/types.js";
import { ApiBase, applyMixins } from "../api-base.js";
import { AdminKeysApi } from "../apikeys/admin-keys-api.js";
import { AdminComplianceMethods } from "../compliance/admin-methods.js";
import { AdminConfigApi } from "../config/admin-config-api.js";
import { AdminGroupsApi } from "../groups/admin-groups-api.js";
import { AdminImportExportMethods } from "../importexport/admin-methods.js";
import { AdminBotsApi } from "../integrations/admin-bots-api.js";
import { AdminInvitationMethods } from "../invitations/admin-methods.js";
import { AdminLdapApi } from "../ldap/admin-ldap-api.js";
import { AdminMailboxMethods } from "../mailbox/admin-methods.js";
import { AdminReportsApi } from "../moderation/admin-reports-api.js";
import { adminUserPath } from "../paths.js";
import { AdminRoomsApi } from "../rooms/admin-rooms-api.js";
import type {
  AuditPage,
  EditableSettings,
  Health,
  IceServer,
  MessageDelivery,
  Metrics,
  NewRoom,
  ServerSettings,
  StoredFiles,
  UsageStatistics,
} from "../schemas.js";
import { AdminSignInMethods } from "../signin/admin-methods.js";
import { AdminUserMethods } from "../users/admin-methods.js";
import type { AuditRange } from "./types.js";

export interface AdminApi
  extends AdminUserMethods,
    AdminSignInMethods,
    AdminImportExportMethods,
    AdminInvitationMethods,
    AdminMailboxMethods,
    AdminComplianceMethods {}

/** The HTTP API for administrators, and for the backend of an application that embeds the chat. */
export class AdminApi extends ApiBase {
  /** Manages all channels and groups, regardless of membership. */
  readonly rooms: AdminRoomsApi;
  /** Manages bot accounts. */
  readonly bots: AdminBotsApi;
  /** Manages API keys. */
  readonly apiKeys: AdminKeysApi;
  /** Manages user groups. */
  readonly groups: AdminGroupsApi;
  /** The moderation queue. */
  readonly reports: AdminReportsApi;
  /** LDAP and Active Directory sync. */
  readonly ldap: AdminLdapApi;
  /** Runtime settings. */
  readonly config: AdminConfigApi;

  /** @internal */
  constructor(http: HttpClient) {
    super(http);
    this.rooms = new AdminRoomsApi(http);
    this.bots = new AdminBotsApi(http);
    this.apiKeys = new AdminKeysApi(http);
    this.groups = new AdminGroupsApi(http);
    this.reports = new AdminReportsApi(http);
    this.ldap = new AdminLdapApi(http);
    this.config = new AdminConfigApi(http);
  }

  /** Returns the storage used by all files on the server. */
  files(options?: CallOptions): Promise<StoredFiles> {
    return this.http.get("/admin/files", options);
  }

  /** Returns the usage statistics of the last 1 to 366 days. The default is 30. */
  usage(days?: number, options?: CallOptions): Promise<UsageStatistics> {
    return this.http.get(withQuery("/admin/usage", { days }), options);
  }

  /** Returns the STUN and TURN servers with new credentials, for testing them. */
  callRelay(options?: CallOptions): Promise<{ readonly iceServers: IceServer[] }> {
    return this.http.get("/admin/calls/relay", options);
  }

  /** Returns a user's 20 newest delivery reports, optionally of one room or one of its messages. */
  deliveries(
    userId: string,
    filter: { readonly roomId?: string | undefined; readonly seq?: number | undefined } = {},
    options?: CallOptions,
  ): Promise<readonly MessageDelivery[]> {
    const path = withQuery(`${adminUserPath(userId)}/deliveries`, {
      room_id: filter.roomId,
      seq: filter.seq,
    });
    return this.http.list(path, "deliveries", options);
  }

  settings(options?: CallOptions): Promise<ServerSettings> {
    return this.http.get("/admin/settings", options);
  }

  /** Updates the given settings, leaves the others unchanged, and returns the result. */
  changeSettings(
    change: Partial<EditableSettings>,
    options?: CallOptions,
  ): Promise<ServerSettings> {
    return this.http.patch("/admin/settings", toWire(change), options);
  }

  /**
   * Returns a page of the audit log: administrative actions, sign-ins and rejected attempts.
   * `limit` is 1 to 200, default 50.
   */
  audit(range: AuditRange = {}, options?: CallOptions): Promise<AuditPage> {
    const { userId, roomId, exclude, ...rest } = range;
    const path = withQuery("/admin/audit", {
      user_id: userId,
      room_id: roomId,
      exclude: exclude?.join(","),
      ...rest,
    });
    return this.http.get(path, options);
  }

  /** Returns the problems that health checks found. `language` is a BCP 47 tag. */
  health(language?: string, options?: CallOptions): Promise<Health> {
    return this.http.get(withQuery("/admin/health", { language }), options);
  }

  /**
   * Returns the state of every process and the samples of the last 15 minutes. With `after`, the
   * `timestamp` of a sample, returns only newer samples.
   */
  metrics(after?: string, options?: CallOptions): Promise<Metrics> {
    return this.http.get(withQuery("/admin/metrics", { after }), options);
  }

  /**
   * Creates up to 1,000 rooms with 100,000 members in total. Returns their ids in the same order.
   */
  async createRooms(rooms: readonly NewRoom[], options?: CallOptions): Promise<readonly string[]> {
    const response = await this.http.post<{ rooms: { roomId: string }[] }>(
      "/admin/rooms",
      { rooms: rooms.map(toWire) },
      options,
    );
    return response.rooms.map((room) => room.roomId);
  }

  /** Publishes up to 1,000 live events in order to all watchers. The server accepts all or none. */
  sendEvents(events: readonly NewEvent[], options?: CallOptions): Promise<void> {
    return this.http.post("/admin/events", { events: events.map(toWire) }, options);
  }
}

applyMixins(AdminApi, [
  AdminUserMethods,
  AdminSignInMethods,
  AdminImportExportMethods,
  AdminInvitationMethods,
  AdminMailboxMethods,
  AdminComplianceMethods,
]);
