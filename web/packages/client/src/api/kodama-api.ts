import { HttpCalls, query } from "../http/http-client.js";
import { toWire } from "../http/json.js";
import type {
  Accepted,
  AddedAssistant,
  AddedListener,
  AddedWebhook,
  Assistant,
  AuditPage,
  AuditRange,
  CallOptions,
  Channel,
  CredentialPage,
  Credentials,
  Device,
  DeviceCursor,
  DownloadOptions,
  EventPage,
  EventRange,
  EventsFrom,
  ExpectedIdentity,
  Export,
  FirstAccount,
  FoundMessages,
  Grant,
  HistoryRange,
  Hold,
  Identity,
  Import,
  Integrations,
  Invitation,
  Invite,
  InviteRequest,
  LetterRequest,
  ListEncoding,
  Listener,
  MemberPage,
  MessageList,
  MessagePage,
  Metrics,
  NewEvent,
  NewInvite,
  NewMessage,
  NewRoom,
  NotificationSettings,
  PageRange,
  PasswordReset,
  PeoplePreview,
  Person,
  PersonChange,
  PersonPage,
  ProfileChange,
  Proof,
  PushOffer,
  PushRequest,
  Registration,
  ResetLink,
  Retention,
  Role,
  Room,
  RoomNotificationSettings,
  RoomPage,
  RoomRange,
  SearchOptions,
  Self,
  ServerDoor,
  ServerSettings,
  SettingsChoice,
  SignIn,
  Stats,
  StoredFiles,
  TokenSource,
  Untold,
  UploadOptions,
  User,
  UserPresence,
  Webhook,
} from "../types.js";
import { FilesApi } from "./attachments/files-api.js";
import { EmojiApi } from "./emoji/emoji-api.js";
import { BotCareApi, BotsApi } from "./integrations/bots-api.js";
import { MessageChangesApi } from "./messages/message-changes-api.js";
import { ThreadsApi } from "./messages/threads-api.js";
import { RoomCareApi } from "./rooms/admin-rooms-api.js";
import { AccessApi, proofBody } from "./signin/access-api.js";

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

/**
 * The HTTP API of one server, as one caller. Every call rejects with `ProblemError` when the server
 * refuses, with `NetworkError` when it cannot be reached or does not answer in time, and with
 * `UnauthenticatedError` when there is no token any more. Nothing is repeated by itself, except once
 * with a fresh token after a 401.
 */
export class KodamaApi {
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
  readonly #calls: HttpCalls;

  constructor(options: ApiOptions = {}) {
    this.baseUrl = options.baseUrl ?? globalThis.location?.origin ?? "";
    this.#calls = new HttpCalls(
      this.baseUrl,
      options.fetch ?? globalThis.fetch.bind(globalThis),
      options.timeoutMs ?? 30_000,
      options.tokens,
      options.inNameOf,
    );
    this.admin = new AdminApi(this.#calls);
    this.access = new AccessApi(this.#calls);
    this.changes = new MessageChangesApi(this.#calls);
    this.threads = new ThreadsApi(this.#calls);
    this.files = new FilesApi(this.#calls);
    this.emoji = new EmojiApi(this.#calls);
    this.bots = new BotsApi(this.#calls);
  }

  /** What the server is called and who may come; needs no token. */
  server(options?: CallOptions): Promise<ServerDoor> {
    return this.#calls.call("GET", "/server", undefined, options);
  }

  /** The first account of a server that nobody administers yet. */
  setUp(account: FirstAccount, options?: CallOptions): Promise<Grant> {
    return this.#calls.call("POST", "/server", toWire(account), options);
  }

  register(account: Registration, options?: CallOptions): Promise<Grant> {
    return this.#calls.call("POST", "/auth/register", toWire(account), options);
  }

  login(credentials: Credentials, options?: CallOptions): Promise<Grant> {
    return this.#calls.call("POST", "/auth/login", toWire(credentials), options);
  }

  /** Chooses a new password by a code from an administrator; all other sign-ins end. */
  resetPassword(reset: PasswordReset, options?: CallOptions): Promise<Grant> {
    return this.#calls.call("POST", "/auth/reset", toWire(reset), options);
  }

  /**
   * Has a link for a new password sent to whoever has this user name or address; it is not told whether
   * somebody does.
   */
  askForReset(name: string, language?: "en" | "ja", options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", "/auth/forgotten", toWire({ name, language }), options);
  }

  /** Has a link sent that opens an account, where `server` says that addresses do. */
  askToJoin(email: string, language?: "en" | "ja", options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", "/auth/register/letter", toWire({ email, language }), options);
  }

  /** The old refresh token dies. `Session` does this safely for all tabs; prefer it. */
  refresh(refreshToken: string, options?: CallOptions): Promise<Grant> {
    return this.#calls.call("POST", "/auth/refresh", { refresh_token: refreshToken }, options);
  }

  logout(refreshToken: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", "/auth/logout", { refresh_token: refreshToken }, options);
  }

  /** Where the caller is signed in, the sign-in used last first. */
  async signIns(options?: CallOptions): Promise<readonly SignIn[]> {
    const path = "/auth/sign-ins";
    return (await this.#calls.call<{ signIns: SignIn[] }>("GET", path, undefined, options)).signIns;
  }

  endSignIn(signInId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/sign-ins/${encodeURIComponent(signInId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** All but the one that these calls are made with. */
  endOtherSignIns(options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", "/auth/sign-ins", undefined, options);
  }

  /** Ends all other sign-ins too. */
  changePassword(proof: Proof, newPassword: string, options?: CallOptions): Promise<void> {
    const body = { ...proofBody(proof), new_password: newPassword };
    return this.#calls.call("PUT", "/auth/password", body, options);
  }

  me(options?: CallOptions): Promise<Self> {
    return this.#calls.call("GET", "/users/me", undefined, options);
  }

  /** Changes the caller's name and profile; everybody who is online hears of it. */
  updateMe(change: ProfileChange, options?: CallOptions): Promise<Self> {
    const { status, workingHours } = change;
    const body = {
      ...toWire(change),
      // On the wire an empty object takes away, and null leaves what is there.
      status: status === null ? {} : status,
      working_hours: workingHours === undefined ? undefined : toWire(workingHours ?? {}),
    };
    return this.#calls.call("PATCH", "/users/me", body, options);
  }

  /** A PNG, JPEG, WebP or GIF of at most 12 MiB; the server keeps a small square of its middle. */
  setPicture(picture: Blob, options?: CallOptions): Promise<Self> {
    return this.#calls.call("PUT", "/users/me/picture", picture, options);
  }

  removePicture(options?: CallOptions): Promise<Self> {
    return this.#calls.call("DELETE", "/users/me/picture", undefined, options);
  }

  /** Users with that anywhere in their names, best matches first; `limit` 1 to 100, default 20. */
  async findUsers(
    text: string,
    options: CallOptions & { readonly limit?: number | undefined } = {},
  ): Promise<readonly User[]> {
    const path = query("/users", { query: text, limit: options.limit });
    return (await this.#calls.call<{ users: User[] }>("GET", path, undefined, options)).users;
  }

  user(userId: string, options?: CallOptions): Promise<User> {
    return this.#calls.call("GET", `/users/${encodeURIComponent(userId)}`, undefined, options);
  }

  presence(userId: string, options?: CallOptions): Promise<UserPresence> {
    const path = `/users/${encodeURIComponent(userId)}/presence`;
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Makes an invitation; its code and link are told this once. */
  invite(invite: InviteRequest = {}, options?: CallOptions): Promise<NewInvite> {
    return this.#calls.call("POST", "/invites", toWire(invite), options);
  }

  /** The codes are in the letters alone. */
  async sendInvites(letters: LetterRequest, options?: CallOptions): Promise<readonly Invite[]> {
    const path = "/invites/letters";
    const body = toWire(letters);
    return (await this.#calls.call<{ invites: Invite[] }>("POST", path, body, options)).invites;
  }

  /** Those that are good, the newest first: the caller's own, for administrators everybody's. */
  async invites(options?: CallOptions): Promise<readonly Invite[]> {
    const path = "/invites";
    return (await this.#calls.call<{ invites: Invite[] }>("GET", path, undefined, options)).invites;
  }

  endInvite(inviteId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", invitePath(inviteId), undefined, options);
  }

  /** Needs no token. */
  invitation(code: string, options?: CallOptions): Promise<Invitation> {
    return this.#calls.call("GET", invitePath(code), undefined, options);
  }

  /** Joins the rooms of an invitation. */
  acceptInvite(code: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${invitePath(code)}/accept`, undefined, options);
  }

  /** The maker becomes a member without being named. A direct room that exists is returned. */
  createRoom(room: NewRoom, options?: CallOptions): Promise<Room> {
    return this.#calls.call("POST", "/rooms", toWire(room), options);
  }

  /** The caller's rooms, newest activity first; `limit` 1 to 500, default 100. */
  rooms(range: RoomRange = {}, options?: CallOptions): Promise<RoomPage> {
    return this.#calls.call("GET", query("/rooms", { ...range }), undefined, options);
  }

  room(roomId: string, options?: CallOptions): Promise<Room> {
    return this.#calls.call("GET", roomPath(roomId), undefined, options);
  }

  /** The owner alone archives a room or brings it back. */
  updateRoom(
    roomId: string,
    change: {
      readonly name?: string | undefined;
      readonly archived?: boolean | undefined;
      readonly eventsFrom?: EventsFrom | undefined;
    },
    options?: CallOptions,
  ): Promise<Room> {
    return this.#calls.call("PATCH", roomPath(roomId), toWire(change), options);
  }

  deleteRoom(roomId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", roomPath(roomId), undefined, options);
  }

  /** Public channels with that anywhere in their name, best matches first; all without it. */
  async channels(text?: string, options?: CallOptions): Promise<readonly Channel[]> {
    const path = query("/channels", { query: text });
    const answer = await this.#calls.call<{ channels: Channel[] }>("GET", path, undefined, options);
    return answer.channels;
  }

  join(roomId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${roomPath(roomId)}/join`, undefined, options);
  }

  leave(roomId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${roomPath(roomId)}/leave`, undefined, options);
  }

  members(roomId: string, range: PageRange = {}, options?: CallOptions): Promise<MemberPage> {
    const path = query(`${roomPath(roomId)}/members`, { ...range });
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Who joined and left, and the room's names. */
  events(roomId: string, range: EventRange = {}, options?: CallOptions): Promise<EventPage> {
    const path = query(`${roomPath(roomId)}/events`, {
      from_seq: range.fromSeq,
      to_seq: range.toSeq,
      limit: range.limit,
    });
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Adds a member, or changes the role of one; who makes another one `owner` becomes an admin. */
  putMember(
    roomId: string,
    userId: string,
    role: Role = "member",
    options?: CallOptions,
  ): Promise<void> {
    return this.#calls.call("PUT", memberPath(roomId, userId), { role }, options);
  }

  removeMember(roomId: string, userId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", memberPath(roomId, userId), undefined, options);
  }

  /** Without a live connection. `KodamaClient.send` repeats by itself; prefer it. */
  sendMessage(roomId: string, message: NewMessage, options?: CallOptions): Promise<Accepted> {
    return this.#calls.call("POST", `${roomPath(roomId)}/messages`, toWire(message), options);
  }

  messages(roomId: string, range: HistoryRange = {}, options?: CallOptions): Promise<MessagePage> {
    const path = query(`${roomPath(roomId)}/messages`, {
      after_seq: range.afterSeq,
      before_seq: range.beforeSeq,
      around_seq: range.aroundSeq,
      thread_seq: range.threadSeq,
      in_room: range.inRoom && "true",
      limit: range.limit,
    });
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Moves the caller's read marker forward, never back. */
  markRead(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${roomPath(roomId)}/read`, { seq }, options);
  }

  /**
   * Moves the caller's read marker back to just before a message. Others go on seeing how far the
   * caller had read.
   */
  markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${roomPath(roomId)}/unread`, { seq }, options);
  }

  /**
   * Reports mentions of the caller as seen: at most 200 messages, or all of the room. Moving a read marker
   * does not do this. Idempotent.
   */
  markMentionsRead(
    roomId: string,
    which: { readonly seqs: readonly number[] } | { readonly all: true },
    options?: CallOptions,
  ): Promise<void> {
    return this.#calls.call("POST", `${roomPath(roomId)}/mentions/read`, which, options);
  }

  /** Messages that name the caller, `@all` included, newest first, as they are now. */
  mentions(range: PageRange = {}, options?: CallOptions): Promise<MessageList> {
    return this.#calls.call("GET", query("/mentions", { ...range }), undefined, options);
  }

  /**
   * Messages of the caller's rooms by what they say: words, `"as it stands"`, `-without`, and filters such as
   * `from:ann in:"spring party" after:2026-12-01 has:file`. `limit` 1 to 200, default 50.
   */
  search(text: string, options: SearchOptions = {}): Promise<FoundMessages> {
    const { sort, timeZone, limit, cursor } = options;
    const path = query("/search", { q: text, sort, time_zone: timeZone, limit, cursor });
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Keeps a message for later, seen by the caller alone. */
  saveMessage(messageId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("PUT", savedPath(messageId), undefined, options);
  }

  unsaveMessage(messageId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", savedPath(messageId), undefined, options);
  }

  /** What the caller saved, saved last first, as it is now. */
  savedMessages(range: PageRange = {}, options?: CallOptions): Promise<MessageList> {
    return this.#calls.call("GET", query("/saved", { ...range }), undefined, options);
  }

  /** How this server can notify, and its key for browsers. */
  pushOffer(options?: CallOptions): Promise<PushOffer> {
    return this.#calls.call("GET", "/push", undefined, options);
  }

  /** Where the user is signed in or notified. */
  async devices(options?: CallOptions): Promise<readonly Device[]> {
    const answer = await this.#calls.call<{ devices: Device[] }>(
      "GET",
      "/devices",
      undefined,
      options,
    );
    return answer.devices;
  }

  /** Has a device notified of what no device shows; until its sign-in ends. */
  subscribeDevice(
    deviceId: string,
    subscription: PushRequest,
    options?: CallOptions,
  ): Promise<void> {
    return this.#calls.call("PUT", pushPath(deviceId), toWire(subscription), options);
  }

  unsubscribeDevice(deviceId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", pushPath(deviceId), undefined, options);
  }

  /** What the caller wants to be notified of, where a room says nothing else. */
  notificationSettings(options?: CallOptions): Promise<NotificationSettings> {
    return this.#calls.call("GET", "/users/me/notifications", undefined, options);
  }

  setNotificationSettings(settings: NotificationSettings, options?: CallOptions): Promise<void> {
    const { level, quietHours } = settings;
    const body = { level, quiet_hours: quietHours ? toWire(quietHours) : null };
    return this.#calls.call("PUT", "/users/me/notifications", body, options);
  }

  roomNotificationSettings(
    roomId: string,
    options?: CallOptions,
  ): Promise<RoomNotificationSettings> {
    return this.#calls.call("GET", `${roomPath(roomId)}/notifications`, undefined, options);
  }

  setRoomNotificationSettings(
    roomId: string,
    settings: RoomNotificationSettings,
    options?: CallOptions,
  ): Promise<void> {
    return this.#calls.call("PUT", `${roomPath(roomId)}/notifications`, toWire(settings), options);
  }

  /** All that the server has of the caller: a ZIP with JSON and the picture. */
  archive(options?: CallOptions): Promise<Blob> {
    return this.#calls.file("/users/me/archive", options);
  }

  /** How long a room keeps its messages. */
  retention(roomId: string, options?: CallOptions): Promise<Retention> {
    return this.#calls.call("GET", `${roomPath(roomId)}/retention`, undefined, options);
  }

  /** Programs that ask in the caller's name. */
  async assistants(options?: CallOptions): Promise<readonly Assistant[]> {
    const path = "/auth/assistants";
    return (await this.#calls.call<{ assistants: Assistant[] }>("GET", path, undefined, options))
      .assistants;
  }

  addAssistant(name: string, options?: CallOptions): Promise<AddedAssistant> {
    return this.#calls.call("POST", "/auth/assistants", { name }, options);
  }

  removeAssistant(assistantId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/assistants/${encodeURIComponent(assistantId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** Programs that hear what is said in a room; for its owner and admins. */
  async listeners(roomId: string, options?: CallOptions): Promise<readonly Listener[]> {
    const path = `${roomPath(roomId)}/listeners`;
    return (await this.#calls.call<{ listeners: Listener[] }>("GET", path, undefined, options))
      .listeners;
  }

  addListener(roomId: string, url: string, options?: CallOptions): Promise<AddedListener> {
    return this.#calls.call("POST", `${roomPath(roomId)}/listeners`, { url }, options);
  }

  /** Takes over an outgoing webhook. A paused one resumes, and receives the messages it missed. */
  confirmListener(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/confirm`;
    return this.#calls.call("POST", path, undefined, options);
  }

  /** The room's outgoing webhooks without their URLs; for every member. */
  integrations(roomId: string, options?: CallOptions): Promise<Integrations> {
    return this.#calls.call("GET", `${roomPath(roomId)}/integrations`, undefined, options);
  }

  removeListener(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** What a program did not hear within a day. */
  async untold(
    roomId: string,
    listenerId: string,
    options?: CallOptions,
  ): Promise<readonly Untold[]> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return (await this.#calls.call<{ untold: Untold[] }>("GET", path, undefined, options)).untold;
  }

  /** All messages and files of a room as a ZIP. */
  exportRoom(
    roomId: string,
    format: "html" | "mattermost" | "kodama",
    options?: DownloadOptions,
  ): Promise<Blob> {
    return this.#calls.file(query(`${roomPath(roomId)}/export`, { format }), options);
  }

  /** Tells a program once more what it did not hear within a day. */
  tellAgain(roomId: string, listenerId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/listeners/${encodeURIComponent(listenerId)}/untold`;
    return this.#calls.call("POST", path, undefined, options);
  }

  /** Addresses at which programs write into a room; for its owner and admins. */
  async webhooks(roomId: string, options?: CallOptions): Promise<readonly Webhook[]> {
    const path = `${roomPath(roomId)}/webhooks`;
    return (await this.#calls.call<{ webhooks: Webhook[] }>("GET", path, undefined, options))
      .webhooks;
  }

  /** Whatever writes to Slack can write to its address. With a `url`, which is called for them, it may give buttons. */
  makeWebhook(
    roomId: string,
    name: string,
    options: CallOptions & { readonly url?: string | undefined } = {},
  ): Promise<AddedWebhook> {
    const { url } = options;
    return this.#calls.call("POST", `${roomPath(roomId)}/webhooks`, { name, url }, options);
  }

  endWebhook(roomId: string, webhookId: string, options?: CallOptions): Promise<void> {
    const path = `${roomPath(roomId)}/webhooks/${encodeURIComponent(webhookId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /**
   * Gives a room a rule of its own, 0 for good; undefined: the server's holds again. For
   * administrators, and the room's owner where they let owners.
   */
  setRetention(
    roomId: string,
    retentionDays: number | undefined,
    options?: CallOptions,
  ): Promise<Retention> {
    const path = `${roomPath(roomId)}/retention`;
    return retentionDays === undefined
      ? this.#calls.call("DELETE", path, undefined, options)
      : this.#calls.call("PUT", path, toWire({ retentionDays }), options);
  }

  async cursors(deviceId: string, options?: CallOptions): Promise<readonly DeviceCursor[]> {
    const path = query("/sync", { device_id: deviceId });
    const answer = await this.#calls.call<{ rooms: DeviceCursor[] }>(
      "GET",
      path,
      undefined,
      options,
    );
    return answer.rooms;
  }

  /** Acknowledges for a device, by room id. */
  putCursors(
    deviceId: string,
    cursors: Readonly<Record<string, number>>,
    options?: CallOptions,
  ): Promise<void> {
    return this.#calls.call("PUT", "/sync", { device_id: deviceId, cursors }, options);
  }

  /** For admins. */
  stats(options?: CallOptions): Promise<Stats> {
    return this.#calls.call("GET", "/stats", undefined, options);
  }
}

/** The calls for an application's own backend that embeds chat, and for administrators. */
export class AdminApi {
  readonly #calls: HttpCalls;
  /** Channels and groups, whoever is in them. */
  readonly rooms: RoomCareApi;
  /** Accounts of programs. */
  readonly bots: BotCareApi;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
    this.rooms = new RoomCareApi(calls);
    this.bots = new BotCareApi(calls);
  }

  /**
   * Up to 10,000; the answer is in the same order, and one that exists is returned as it is. One that
   * has the same `externalId`, an id of the application's own, gets the new display name. Set
   * `rejectExisting` if your users choose their names: an existing username then fails the call.
   */
  async createUsers(
    users: readonly {
      readonly username: string;
      readonly displayName?: string | undefined;
      readonly externalId?: string | undefined;
    }[],
    options?: CallOptions & { readonly rejectExisting?: boolean | undefined },
  ): Promise<readonly { readonly userId: string; readonly username: string }[]> {
    const body = { users: users.map(toWire), reject_existing: options?.rejectExisting };
    const answer = await this.#calls.call<{ users: { userId: string; username: string }[] }>(
      "POST",
      "/admin/users",
      body,
      options,
    );
    return answer.users;
  }

  /** Up to 10,000; without `expiresIn` (in seconds) the server's own lifetime. */
  async createTokens(
    userIds: readonly string[],
    expiresIn?: number,
    options?: CallOptions,
  ): Promise<
    readonly {
      readonly userId: string;
      readonly accessToken: string;
      readonly expiresIn?: number;
    }[]
  > {
    const body = { user_ids: userIds, expires_in: expiresIn };
    const answer = await this.#calls.call<{
      tokens: { userId: string; accessToken: string; expiresIn?: number }[];
    }>("POST", "/admin/tokens", body, options);
    return answer.tokens;
  }

  /** Makes these users administrators; the answer is who does not exist. */
  async nameAdmins(
    usernames: readonly string[],
    options?: CallOptions,
  ): Promise<readonly string[]> {
    const answer = await this.#calls.call<{ unknown: string[] }>(
      "POST",
      "/admin/admins",
      { usernames },
      options,
    );
    return answer.unknown;
  }

  /** People by any part of a name or address; `limit` 1 to 200, default 50. */
  people(
    range: PageRange & { readonly query?: string | undefined } = {},
    options?: CallOptions,
  ): Promise<PersonPage> {
    return this.#calls.call("GET", query("/admin/users", { ...range }), undefined, options);
  }

  /** Who is deactivated is signed out everywhere within a second. */
  changePerson(userId: string, change: PersonChange, options?: CallOptions): Promise<Person> {
    const path = `/admin/users/${encodeURIComponent(userId)}`;
    return this.#calls.call("PATCH", path, toWire(change), options);
  }

  /** Brings what people wrote in another chat; `import` says how far it is. */
  beginImport(
    file: Blob,
    options: UploadOptions & { readonly dryRun?: boolean } = {},
  ): Promise<Import> {
    const name = options.name ?? (file instanceof File ? file.name : undefined);
    const path = query("/admin/imports", { name, dry_run: String(options.dryRun === true) });
    return this.#calls.upload(path, file, options);
  }

  import(importId: string, options?: CallOptions): Promise<Import> {
    const path = `/admin/imports/${encodeURIComponent(importId)}`;
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Has all rooms written, private ones too; `url` is where a browser fetches them, once. */
  beginExport(
    format: "html" | "mattermost" | "kodama",
    options?: CallOptions,
  ): Promise<Export & { readonly url: string }> {
    return this.#calls.call("POST", query("/admin/exports", { format }), undefined, options);
  }

  export(exportId: string, options?: CallOptions): Promise<Export> {
    const path = `/admin/exports/${encodeURIComponent(exportId)}`;
    return this.#calls.call("GET", path, undefined, options);
  }

  /** Reads a CSV of people, up to 1,000 and 1 MiB; nothing is changed. */
  previewPeople(
    list: Blob,
    options: CallOptions & { readonly encoding?: ListEncoding | undefined } = {},
  ): Promise<PeoplePreview> {
    const path = query("/admin/people/preview", { encoding: options.encoding });
    return this.#calls.call("POST", path, list, options);
  }

  /** A link with which somebody who forgot their password chooses another; good for a day. */
  resetPassword(
    userId: string,
    options: CallOptions & { readonly language?: "en" | "ja" | undefined } = {},
  ): Promise<ResetLink> {
    const { language } = options;
    const path = query(`/admin/users/${encodeURIComponent(userId)}/reset`, { language });
    return this.#calls.call("POST", path, undefined, options);
  }

  /** Asks somebody for the password alone again, who has lost their authenticator app. */
  takeSecondStepAway(userId: string, options?: CallOptions): Promise<void> {
    const path = `/admin/users/${encodeURIComponent(userId)}/second-step`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** Takes a person's data away; their messages stay, with or without their texts. */
  removePerson(
    userId: string,
    messages: "keep" | "delete" = "keep",
    options?: CallOptions,
  ): Promise<void> {
    const path = query(`/admin/users/${encodeURIComponent(userId)}`, { messages });
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** How much room all files take. */
  files(options?: CallOptions): Promise<StoredFiles> {
    return this.#calls.call("GET", "/admin/files", undefined, options);
  }

  settings(options?: CallOptions): Promise<ServerSettings> {
    return this.#calls.call("GET", "/admin/settings", undefined, options);
  }

  /** What is absent stays as it is; the answer is what holds then. */
  changeSettings(change: Partial<SettingsChoice>, options?: CallOptions): Promise<ServerSettings> {
    return this.#calls.call("PATCH", "/admin/settings", toWire(change), options);
  }

  /** Where somebody is signed in, the sign-in used last first. */
  async signIns(userId: string, options?: CallOptions): Promise<readonly SignIn[]> {
    const path = `/admin/users/${encodeURIComponent(userId)}/sign-ins`;
    return (await this.#calls.call<{ signIns: SignIn[] }>("GET", path, undefined, options)).signIns;
  }

  /** A page of a user's sessions, tokens, links and webhooks, without their secrets. */
  credentials(userId: string, cursor?: string, options?: CallOptions): Promise<CredentialPage> {
    const path = `/admin/users/${encodeURIComponent(userId)}/credentials`;
    const query = cursor === undefined ? "" : `?cursor=${encodeURIComponent(cursor)}`;
    return this.#calls.call("GET", path + query, undefined, options);
  }

  revokeCredential(userId: string, credentialId: string, options?: CallOptions): Promise<void> {
    const path = `/admin/users/${encodeURIComponent(userId)}/credentials`;
    return this.#calls.call(
      "DELETE",
      `${path}/${encodeURIComponent(credentialId)}`,
      undefined,
      options,
    );
  }

  /** Ends one session of a user, or without `signInId` revokes all of the user's credentials. */
  endSignIn(userId: string, signInId?: string, options?: CallOptions): Promise<void> {
    const all = `/admin/users/${encodeURIComponent(userId)}/sign-ins`;
    const path = signInId === undefined ? all : `${all}/${encodeURIComponent(signInId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** All that the server has of a person; the audit log says it. */
  archive(userId: string, options?: CallOptions): Promise<Blob> {
    return this.#calls.file(`/admin/users/${encodeURIComponent(userId)}/archive`, options);
  }

  /** The legal holds that stand, the newest first. */
  async holds(options?: CallOptions): Promise<readonly Hold[]> {
    return (await this.#calls.call<{ holds: Hold[] }>("GET", "/admin/holds", undefined, options))
      .holds;
  }

  /** Keeps what a room has, or what a person writes, whatever becomes of it for others. */
  hold(
    what: ({ readonly roomId: string } | { readonly userId: string }) & { readonly reason: string },
    options?: CallOptions,
  ): Promise<Hold> {
    return this.#calls.call("POST", "/admin/holds", toWire(what), options);
  }

  releaseHold(holdId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", holdPath(holdId), undefined, options);
  }

  /** What is under a hold, also what nobody else sees any more; the audit log says it. */
  archiveOfHold(holdId: string, options?: CallOptions): Promise<Blob> {
    return this.#calls.file(`${holdPath(holdId)}/archive`, options);
  }

  /** Which accounts at companies' providers open somebody's account. */
  async identities(userId: string, options?: CallOptions): Promise<readonly Identity[]> {
    const path = identitiesPath(userId);
    const answer = await this.#calls.call<Identities>("GET", path, undefined, options);
    return answer.identities;
  }

  /** Has the first who comes from there open somebody's account; the answer is all of theirs. */
  async expectIdentity(
    userId: string,
    expected: ExpectedIdentity,
    options?: CallOptions,
  ): Promise<readonly Identity[]> {
    const path = identitiesPath(userId);
    const answer = await this.#calls.call<Identities>("POST", path, toWire(expected), options);
    return answer.identities;
  }

  endIdentity(userId: string, identityId: string, options?: CallOptions): Promise<void> {
    const path = `${identitiesPath(userId)}/${encodeURIComponent(identityId)}`;
    return this.#calls.call("DELETE", path, undefined, options);
  }

  /** What administrators did, who came and who was refused; `limit` 1 to 200, default 50. */
  audit(range: AuditRange = {}, options?: CallOptions): Promise<AuditPage> {
    const { userId, ...rest } = range;
    const path = query("/admin/audit", { user_id: userId, ...rest });
    return this.#calls.call("GET", path, undefined, options);
  }

  /**
   * Every process, and what the system did in the last quarter of an hour; with `after`, the
   * `timestamp` of a sample, only what came since.
   */
  metrics(after?: string, options?: CallOptions): Promise<Metrics> {
    return this.#calls.call("GET", query("/admin/metrics", { after }), undefined, options);
  }

  /** The ids in the same order; up to 1,000 rooms and 100,000 members in all. */
  async createRooms(rooms: readonly NewRoom[], options?: CallOptions): Promise<readonly string[]> {
    const answer = await this.#calls.call<{ rooms: { roomId: string }[] }>(
      "POST",
      "/admin/rooms",
      { rooms: rooms.map(toWire) },
      options,
    );
    return answer.rooms.map((room) => room.roomId);
  }

  /** Tells up to 1,000 live events, in this order, to everybody who watches; all or none. */
  sendEvents(events: readonly NewEvent[], options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", "/admin/events", { events: events.map(toWire) }, options);
  }
}

interface Identities {
  readonly identities: readonly Identity[];
}

function identitiesPath(userId: string): string {
  return `/admin/users/${encodeURIComponent(userId)}/identities`;
}

function roomPath(roomId: string): string {
  return `/rooms/${encodeURIComponent(roomId)}`;
}

function holdPath(holdId: string): string {
  return `/admin/holds/${encodeURIComponent(holdId)}`;
}

function savedPath(messageId: string): string {
  return `/saved/${encodeURIComponent(messageId)}`;
}

function invitePath(invite: string): string {
  return `/invites/${encodeURIComponent(invite)}`;
}

function pushPath(deviceId: string): string {
  return `/devices/${encodeURIComponent(deviceId)}/push`;
}

function memberPath(roomId: string, userId: string): string {
  return `${roomPath(roomId)}/members/${encodeURIComponent(userId)}`;
}
