import type { TokenSource } from "../auth/types.js";
import { HttpClient } from "../http/http-client.js";
import type { CallOptions } from "../http/types.js";
import { AdminApi } from "./admin/admin-api.js";
import type { Stats } from "./admin/types.js";
import { ApiBase, applyMixins } from "./api-base.js";
import { FilesApi } from "./attachments/files-api.js";
import { ComplianceMethods } from "./compliance/methods.js";
import { EmojiApi } from "./emoji/emoji-api.js";
import { ImportExportMethods } from "./importexport/methods.js";
import { BotsApi } from "./integrations/bots-api.js";
import { WebhookMethods } from "./integrations/methods.js";
import { InvitationMethods } from "./invitations/methods.js";
import { McpMethods } from "./mcp/methods.js";
import { MessageChangesApi } from "./messages/message-changes-api.js";
import { MessageMethods } from "./messages/methods.js";
import { ThreadsApi } from "./messages/threads-api.js";
import { NotificationMethods } from "./notifications/methods.js";
import { RoomMethods } from "./rooms/methods.js";
import { SavedMessageMethods } from "./saved/methods.js";
import { SearchMethods } from "./search/methods.js";
import { AccessApi } from "./signin/access-api.js";
import { SignInMethods } from "./signin/methods.js";
import { UserMethods } from "./users/methods.js";

export interface ApiOptions {
  /** Scheme, host and port of the server; default: the page's own origin. */
  readonly baseUrl?: string | undefined;
  /** Whose calls they are; without it only `register`, `login` and `refresh` succeed. */
  readonly tokens?: TokenSource | undefined;
  /** With an API key as token: the user in whose name an application's backend calls. */
  readonly inNameOf?: string | undefined;
  readonly fetch?: typeof fetch | undefined;
  /** After that long without an answer a call rejects; default 30,000. */
  readonly timeoutMs?: number | undefined;
}

export interface KodamaApi
  extends SignInMethods,
    UserMethods,
    InvitationMethods,
    RoomMethods,
    MessageMethods,
    SearchMethods,
    SavedMessageMethods,
    NotificationMethods,
    ComplianceMethods,
    McpMethods,
    WebhookMethods,
    ImportExportMethods {}

/**
 * The HTTP API of one server, as one caller. Every call rejects with `ProblemError` when the server
 * refuses, with `NetworkError` when it cannot be reached or does not answer in time, and with
 * `UnauthenticatedError` when there is no token any more. Nothing is repeated by itself, except once
 * with a fresh token after a 401.
 */
export class KodamaApi extends ApiBase {
  readonly baseUrl: string;
  /** The calls for an application's own backend; the token must be an admin's or an API key. */
  readonly admin: AdminApi;
  /** Ways into an account besides its password. */
  readonly access: AccessApi;
  /** Editing, deleting, reacting and pinning. */
  readonly changes: MessageChangesApi;
  /** Those that the caller follows. */
  readonly threads: ThreadsApi;
  /** Files and pictures of rooms. */
  readonly files: FilesApi;
  /** The server's own emoji. */
  readonly emoji: EmojiApi;
  /** Commands and buttons of programs. */
  readonly bots: BotsApi;

  constructor(options: ApiOptions = {}) {
    const baseUrl = options.baseUrl ?? globalThis.location?.origin ?? "";
    const http = new HttpClient(
      baseUrl,
      options.fetch ?? globalThis.fetch.bind(globalThis),
      options.timeoutMs ?? 30_000,
      options.tokens,
      options.inNameOf,
    );
    super(http);
    this.baseUrl = baseUrl;
    this.admin = new AdminApi(http);
    this.access = new AccessApi(http);
    this.changes = new MessageChangesApi(http);
    this.threads = new ThreadsApi(http);
    this.files = new FilesApi(http);
    this.emoji = new EmojiApi(http);
    this.bots = new BotsApi(http);
  }

  /** For admins. */
  stats(options?: CallOptions): Promise<Stats> {
    return this.http.get("/stats", options);
  }
}

applyMixins(KodamaApi, [
  SignInMethods,
  UserMethods,
  InvitationMethods,
  RoomMethods,
  MessageMethods,
  SearchMethods,
  SavedMessageMethods,
  NotificationMethods,
  ComplianceMethods,
  McpMethods,
  WebhookMethods,
  ImportExportMethods,
]);
