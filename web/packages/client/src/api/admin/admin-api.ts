import { type HttpClient, withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import type { NewEvent } from "../../live-events/types.js";
import { ApiBase, applyMixins } from "../api-base.js";
import type { StoredFiles } from "../attachments/types.js";
import { AdminComplianceMethods } from "../compliance/admin-methods.js";
import { AdminImportExportMethods } from "../importexport/admin-methods.js";
import { AdminBotsApi } from "../integrations/admin-bots-api.js";
import { AdminInvitationMethods } from "../invitations/admin-methods.js";
import { AdminRoomsApi } from "../rooms/admin-rooms-api.js";
import type { NewRoom } from "../rooms/types.js";
import { AdminSignInMethods } from "../signin/admin-methods.js";
import { AdminUserMethods } from "../users/admin-methods.js";
import type { AuditPage, AuditRange, EditableSettings, Metrics, ServerSettings } from "./types.js";

export interface AdminApi
  extends AdminUserMethods,
    AdminSignInMethods,
    AdminImportExportMethods,
    AdminInvitationMethods,
    AdminComplianceMethods {}

/** The calls for an application's own backend that embeds chat, and for administrators. */
export class AdminApi extends ApiBase {
  /** Channels and groups, whoever is in them. */
  readonly rooms: AdminRoomsApi;
  /** Accounts of programs. */
  readonly bots: AdminBotsApi;

  /** @internal */
  constructor(http: HttpClient) {
    super(http);
    this.rooms = new AdminRoomsApi(http);
    this.bots = new AdminBotsApi(http);
  }

  /** How much room all files take. */
  files(options?: CallOptions): Promise<StoredFiles> {
    return this.http.get("/admin/files", options);
  }

  settings(options?: CallOptions): Promise<ServerSettings> {
    return this.http.get("/admin/settings", options);
  }

  /** What is absent stays as it is; the answer is what holds then. */
  changeSettings(
    change: Partial<EditableSettings>,
    options?: CallOptions,
  ): Promise<ServerSettings> {
    return this.http.patch("/admin/settings", toWire(change), options);
  }

  /** What administrators did, who came and who was refused; `limit` 1 to 200, default 50. */
  audit(range: AuditRange = {}, options?: CallOptions): Promise<AuditPage> {
    const { userId, ...rest } = range;
    const path = withQuery("/admin/audit", { user_id: userId, ...rest });
    return this.http.get(path, options);
  }

  /**
   * Every process, and what the system did in the last quarter of an hour; with `after`, the
   * `timestamp` of a sample, only what came since.
   */
  metrics(after?: string, options?: CallOptions): Promise<Metrics> {
    return this.http.get(withQuery("/admin/metrics", { after }), options);
  }

  /** The ids in the same order; up to 1,000 rooms and 100,000 members in all. */
  async createRooms(rooms: readonly NewRoom[], options?: CallOptions): Promise<readonly string[]> {
    const response = await this.http.post<{ rooms: { roomId: string }[] }>(
      "/admin/rooms",
      { rooms: rooms.map(toWire) },
      options,
    );
    return response.rooms.map((room) => room.roomId);
  }

  /** Tells up to 1,000 live events, in this order, to everybody who watches; all or none. */
  sendEvents(events: readonly NewEvent[], options?: CallOptions): Promise<void> {
    return this.http.post("/admin/events", { events: events.map(toWire) }, options);
  }
}

applyMixins(AdminApi, [
  AdminUserMethods,
  AdminSignInMethods,
  AdminImportExportMethods,
  AdminInvitationMethods,
  AdminComplianceMethods,
]);
