import type { TokenSource } from "../auth/types.js";
import { HttpClient } from "../http/http-client.js";
import type { CallOptions } from "../http/types.js";
import { AdminApi } from "./admin/admin-api.js";
import { ApiBase, applyMixins } from "./api-base.js";
import { FilesApi } from "./attachments/files-api.js";
import { CallsApi } from "./calls/calls-api.js";
import { ComplianceMethods } from "./compliance/methods.js";
import { DraftsApi } from "./drafts/drafts-api.js";
import { EmojiApi } from "./emoji/emoji-api.js";
import { GroupsApi } from "./groups/groups-api.js";
import { ImportExportMethods } from "./importexport/methods.js";
import { InboxApi } from "./inbox/inbox-api.js";
import { BotsApi } from "./integrations/bots-api.js";
import { WebhookMethods } from "./integrations/methods.js";
import { InvitationMethods } from "./invitations/methods.js";
import { MailboxMethods } from "./mailbox/methods.js";
import { McpMethods } from "./mcp/methods.js";
import { MessageChangesApi } from "./messages/message-changes-api.js";
import { MessageMethods } from "./messages/methods.js";
import { ThreadsApi } from "./messages/threads-api.js";
import { ModelMethods } from "./models/methods.js";
import { ModerationApi } from "./moderation/moderation-api.js";
import { NoteMethods } from "./notes/methods.js";
import { NotificationMethods } from "./notifications/methods.js";
import { RequestMethods } from "./requests/methods.js";
import { RoomMethods } from "./rooms/methods.js";
import { SavedMessageMethods } from "./saved/methods.js";
import { ScheduledApi } from "./scheduled/scheduled-api.js";
import type { Stats } from "./schemas.js";
import { SearchMethods } from "./search/methods.js";
import { AccessApi } from "./signin/access-api.js";
import { SignInMethods } from "./signin/methods.js";
import { SummaryMethods } from "./summaries/methods.js";
import { TranscriptMethods } from "./transcripts/methods.js";
import { TranslationMethods } from "./translations/methods.js";
import { UserMethods } from "./users/methods.js";
import { ViewsApi } from "./views/views-api.js";

export interface ApiOptions {
  /** The scheme, host and port of the server. Default: the origin of the page. */
  readonly baseUrl?: string | undefined;
  /**
   * The source of access tokens. Without it, only calls that require no token succeed, such as
   * `register`, `login` and `refresh`.
   */
  readonly tokens?: TokenSource | undefined;
  /** The API key of an application's backend, in place of `tokens`. Never send it to a browser. */
  readonly apiKey?: string | undefined;
  /** With an API key, the user to act on behalf of: a user ID, or `external(externalId)`. */
  readonly inNameOf?: string | undefined;
  readonly fetch?: typeof fetch | undefined;
  /** The request timeout. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
  /** @deprecated Sends `Prefer: handling=strict`, which is the default since server 0.6.0. */
  readonly strict?: boolean | undefined;
}

export interface KodamaApi
  extends SignInMethods,
    UserMethods,
    InvitationMethods,
    RoomMethods,
    MessageMethods,
    RequestMethods,
    NoteMethods,
    ModelMethods,
    SearchMethods,
    SavedMessageMethods,
    SummaryMethods,
    TranscriptMethods,
    TranslationMethods,
    NotificationMethods,
    ComplianceMethods,
    McpMethods,
    MailboxMethods,
    WebhookMethods,
    ImportExportMethods {}

/**
 * The HTTP API of one server for one caller. Most methods are defined in `<feature>/methods.ts`.
 *
 * A call rejects with `ProblemError` if the server rejects the request, with `NetworkError` if the
 * server is unreachable or the request times out, and with `UnauthenticatedError` if no token is
 * available. Requests are not retried, except once with a new token after a 401.
 */
export class KodamaApi extends ApiBase {
  readonly baseUrl: string;
  /** @internal */
  readonly fetch: typeof fetch;
  /** The administration API. Requires an administrator's token or an API key. */
  readonly admin: AdminApi;
  /** Single sign-on, passkeys and two-factor authentication. */
  readonly access: AccessApi;
  /** Editing, deleting, reacting, pinning, voting and confirming. */
  readonly changes: MessageChangesApi;
  /** The threads that the caller follows. */
  readonly threads: ThreadsApi;
  /** Reading and marking many rooms at once. */
  readonly inbox: InboxApi;
  /** Attachments. */
  readonly files: FilesApi;
  /** Custom emoji. */
  readonly emoji: EmojiApi;
  /** Bot commands and message buttons. */
  readonly bots: BotsApi;
  /** Modals and Home tabs of Slack bots. */
  readonly views: ViewsApi;
  /** User groups. */
  readonly groups: GroupsApi;
  /** Blocks, reports and bans. */
  readonly moderation: ModerationApi;
  /** Drafts that the user's devices share. */
  readonly drafts: DraftsApi;
  /** Scheduled messages. */
  readonly scheduled: ScheduledApi;
  /** Voice and video calls. */
  readonly calls: CallsApi;

  constructor(options: ApiOptions = {}) {
    const baseUrl = options.baseUrl ?? globalThis.location?.origin ?? "";
    const fetchFunction = options.fetch ?? globalThis.fetch.bind(globalThis);
    const { apiKey } = options;
    const http = new HttpClient(
      baseUrl,
      fetchFunction,
      options.timeoutMs ?? 30_000,
      apiKey === undefined ? options.tokens : { accessToken: async () => ({ value: apiKey }) },
      options.inNameOf,
      options.strict,
    );
    super(http);
    this.baseUrl = baseUrl;
    this.fetch = fetchFunction;
    this.admin = new AdminApi(http);
    this.access = new AccessApi(http);
    this.changes = new MessageChangesApi(http);
    this.threads = new ThreadsApi(http);
    this.inbox = new InboxApi(http);
    this.files = new FilesApi(http);
    this.emoji = new EmojiApi(http);
    this.bots = new BotsApi(http);
    this.views = new ViewsApi(http);
    this.groups = new GroupsApi(http);
    this.moderation = new ModerationApi(http);
    this.drafts = new DraftsApi(http);
    this.scheduled = new ScheduledApi(http);
    this.calls = new CallsApi(http);
  }

  /** Returns server statistics. For administrators. */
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
  RequestMethods,
  NoteMethods,
  ModelMethods,
  SearchMethods,
  SavedMessageMethods,
  SummaryMethods,
  TranscriptMethods,
  TranslationMethods,
  NotificationMethods,
  ComplianceMethods,
  McpMethods,
  MailboxMethods,
  WebhookMethods,
  ImportExportMethods,
]);
