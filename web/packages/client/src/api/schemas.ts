// Generated from docs/openapi and web/openapi/typescript-types.yaml by
// `npm run generate --prefix web`. Do not edit.

/** An accepted message, with the same durability guarantee as an `ack` on the WebSocket. */
export interface Accepted {
  /**
   * A client-generated UUID in canonical text form, used as an idempotency key. Together with
   * the room and sender, it identifies a message. The reply to a `send` frame echoes it
   * unchanged. In messages, it is lowercase.
   */
  readonly clientId: string;
  readonly status: "accepted";
  readonly timestamp: string;
}

/** The first password of an imported account, with the code of an email invitation. */
export interface AccountClaim {
  readonly invite: string;
  /**
   * Normalized with the OpaqueString profile of RFC 8265 before it is measured or compared.
   * Composed and decomposed characters such as ü are equivalent, and so are all space
   * characters. Case and character width are significant.
   */
  readonly password: string;
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId?: string | undefined;
}

/** Required for `set_role`. Other actions reject it. */
export type AccountRole = "admin" | "user_manager" | "member" | "guest";

/** A channel or group, as server administrators see it. */
export interface AdminRoom {
  readonly roomId: string;
  readonly roomType: "group" | "channel";
  /** The room name. It follows the same rules as a display name. */
  readonly name?: string;
  readonly membersCount: number;
  /** The room owner. Absent if the room has no owner. */
  readonly owner?: User & { readonly deactivated?: true };
  /** When the latest message was sent. Absent if the room is empty. */
  readonly lastMessageAt?: string;
  /** When the room was archived. Absent if it is not archived. */
  readonly archivedAt?: string;
  readonly createdAt: string;
  /** The number of files in the room. The value can be a few seconds old. */
  readonly filesCount: number;
  readonly filesBytes: number;
  /** Present for a managed room, which has no owner. */
  readonly managed?: true;
  /** The application's ID of the room. */
  readonly externalId?: string;
  /**
   * Your application's own JSON object, of at most 4,096 bytes and 16 levels. The server does
   * not interpret it, and the clients do not convert its keys.
   */
  readonly data?: Readonly<Record<string, unknown>>;
}

/** Absent fields are unchanged. */
export interface AdminRoomChange {
  /** The new owner. Must be a member, unless the room has no members. */
  readonly ownerId?: string | undefined;
  readonly archived?: boolean | undefined;
  /** Replaces the application data. An empty object removes it. */
  readonly data?: Readonly<Record<string, unknown>> | undefined;
  /**
   * A precondition: the room changes only if its whole `data` equals this object, in any order
   * of keys. An empty object expects no data.
   */
  readonly expectedData?: Readonly<Record<string, unknown>> | undefined;
}

export interface AdminRoomPage {
  readonly rooms: readonly AdminRoom[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** Messages that the bot of a direct room suggests to the user. */
export interface AgentPrompts {
  readonly title?: string;
  /** A thread's prompts are outdated once the user has replied after this message. */
  readonly afterSeq: number;
  readonly items: readonly {
    readonly title: string;
    readonly message: string;
  }[];
}

/** The title and status that a bot has given a thread. */
export interface AgentThread {
  readonly threadSeq: number;
  /** The bot. */
  readonly userId: string;
  /** Plain text. */
  readonly title?: string;
  /** `active`, `processing`, `suspended` (the bot waits for a user) or `closed`. */
  readonly status: string;
}

export interface AgentThreads {
  /** Whether this is a direct room with an agent or assistant, which answers in threads. */
  readonly agent: boolean;
  readonly threads: readonly AgentThread[];
  readonly prompts?: AgentPrompts;
}

export type AnyBotPermission = "read" | "write" | "users" | "rooms";

export interface ApiKey {
  readonly keyId: string;
  readonly name: string;
  readonly rights: readonly ApiKeyRight[];
  readonly state: "active" | "expired" | "revoked";
  readonly createdAt: string;
  /** The earlier of the key's own expiry and the end of the maximum lifetime. */
  readonly expiresAt?: string;
  readonly revokedAt?: string;
}

export interface ApiKeyList {
  /** Newest first. */
  readonly apiKeys: readonly ApiKey[];
  /** Whether the `api-key` setting defines a key. It is not listed and does not expire. */
  readonly hasConfiguredKey: boolean;
  /** The value of `api-keys.max-lifetime` in seconds. Absent if there is no limit. */
  readonly maxLifetimeS?: number;
}

export type ApiKeyRight = "read" | "write" | "manage";

/** A file that was uploaded to a room. */
export interface Attachment {
  readonly fileId: string;
  /** The display name; never a path. */
  readonly name: string;
  /** The media type, detected from the file's content. */
  readonly contentType: string;
  /** The file size in bytes. */
  readonly size: number;
  /** The display width in pixels, for visual media. */
  readonly width?: number;
  readonly height?: number;
  /**
   * The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC,
   * FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files.
   */
  readonly durationMs?: number;
  /**
   * The maximum widths of the available thumbnails, in pixels. An animated PNG, WebP or AVIF
   * image gets none.
   */
  readonly preview?: readonly number[];
}

/**
 * The old and new value of a field. A value is absent if there is none, or if it is not
 * recorded.
 */
export interface AuditChange {
  readonly field: string;
  readonly before?: string;
  readonly after?: string;
}

/** An audit log entry: an administrative action, a sign-in or a rejected attempt. */
export interface AuditEntry {
  readonly timestamp: string;
  /** The user who performed the action. Null if no user was signed in. */
  readonly userId: string | null;
  /**
   * The name of the API key that performed the action or issued the user's token, `kodama` for
   * the command line, or `mail` for email delivery.
   */
  readonly application?: string;
  /**
   * The action, such as `settings_changed`. `docs/reference/audit-actions.md` lists all of them.
   * Later versions may add more.
   */
  readonly action: string;
  /**
   * The ID of the action's target, or its name if there is no ID. Empty if the target is the
   * server.
   */
  readonly target: string;
  /** The client's address. Empty for actions on the server's own machine. */
  readonly address: string;
  /** Human-readable details. */
  readonly detail?: string;
  /**
   * The endpoint, Slack method or command, such as `POST /auth/login`. Absent for background
   * work.
   */
  readonly operation?: string;
  /** The administrator who issued the acting user's token. */
  readonly issuerId?: string;
  /** The affected rooms. */
  readonly rooms?: readonly {
    readonly roomId: string;
    /** The current name, or the last one of a deleted room. Absent if the room has none. */
    readonly name?: string;
  }[];
  /**
   * The old and new values. A value is absent if there is none, or if it is not recorded or was
   * erased. A list is separated by `, `. After 1,000 items, it ends with the number of omitted
   * ones, such as `+25`.
   */
  readonly changes?: readonly AuditChange[];
  /**
   * The number of similar later actions that have no entry of their own, because the user
   * reached a daily limit.
   */
  readonly repeats?: number;
  readonly lastRepeatedAt?: string;
}

/** Newest first. */
export interface AuditPage {
  readonly entries: readonly AuditEntry[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

export interface Ban {
  readonly userId: string;
  /** When the ban ends. Absent if it is permanent. */
  readonly until?: string;
}

/** A part of the layout of a message or view. Show a block of an unknown type as `unsupported`. */
export interface Block {
  /**
   * `header`, `divider`, `section`, `context`, `actions`, `image`, `input`, `table`,
   * `attachment` or `unsupported`.
   */
  readonly type: string;
  /** The text of a `header` or `section`, or the title of an `image`. */
  readonly text?: BlockText;
  /** Texts of a `section` in two columns. */
  readonly fields?: readonly BlockText[];
  /** The element beside the text of a `section`. */
  readonly accessory?: BlockElement;
  /** The content of `context` and `actions`. */
  readonly elements?: readonly BlockElement[];
  /** The content of `image` and `input`. */
  readonly element?: BlockElement;
  /** The label of an `input`. */
  readonly label?: string;
  /** The help text of an `input`. */
  readonly hint?: string;
  /** Whether an `input` may stay empty. */
  readonly optional?: boolean;
  /** The cells of a `table`. The first row is the header. */
  readonly rows?: readonly (readonly BlockText[])[];
  /** The color of the bar beside an `attachment`. */
  readonly color?: string;
  /** The content of an `attachment`. */
  readonly blocks?: readonly Block[];
  /** Slack's type of an `unsupported` block. */
  readonly name?: string;
}

/** The use of a control. */
export interface BlockAction {
  /** The `id` of a control with `dispatch`. */
  readonly controlId: string;
  /** Option values, user or room IDs, or one text. Empty for a button or a cleared control. */
  readonly values?: readonly string[] | undefined;
  /**
   * The values of the other controls, by ID. An omitted control has its initial value. An
   * invalid value counts as empty, and an unknown ID is ignored.
   */
  readonly state?: BlockValues | undefined;
  /**
   * A random ID of the browser tab or other client. A modal that the bot opens in response
   * appears only there.
   */
  readonly tabId?: string | undefined;
}

/** A dialog to show before an action is sent. Use a default for an empty label. */
export interface BlockConfirmation {
  readonly title: string;
  readonly text: BlockText;
  readonly confirm: string;
  readonly deny: string;
  readonly danger?: boolean;
}

/** A text, an image or a control. The value of every control is an array of strings. */
export interface BlockElement {
  /**
   * `text`, `image`, `unsupported`, or a control: `button`, `overflow`, `checkboxes`,
   * `radio_buttons`, `feedback`, `select`, `date` (`2027-01-31`), `time` (`09:30`), `datetime`
   * (Unix seconds) or `text_input`.
   */
  readonly type: string;
  readonly text?: BlockText;
  /**
   * For an `image`, a path on this server; absent if it cannot be shown. For a `button`, the
   * link to open.
   */
  readonly url?: string;
  /** The alternative text of an `image`. */
  readonly alt?: string;
  /**
   * The upload that an `image` shows. If it is in the message's `files`, load it with `POST
   * /files/links`.
   */
  readonly fileId?: string;
  /** Slack's type of an `unsupported` element. */
  readonly name?: string;
  /** The opaque ID of a control. It survives updates that keep the control. */
  readonly id?: string;
  /** The initial value. */
  readonly initial?: readonly string[];
  readonly placeholder?: string;
  readonly confirm?: BlockConfirmation;
  /** Whether to send a press or a change to the bot at once. */
  readonly dispatch?: boolean;
  /** Whether the control cannot be used, because no bot receives its actions. */
  readonly disabled?: boolean;
  /** Whether the control gets the focus when its view opens. */
  readonly autofocus?: boolean;
  /** The text of a `button`. */
  readonly label?: string;
  /** `primary` or `danger`. */
  readonly style?: string;
  readonly accessibilityLabel?: string;
  /** For a `button` of an incoming webhook, the entry of the message's `buttons` to press. */
  readonly buttonId?: string;
  /** The choices. For `feedback`, the positive one and then the negative one. */
  readonly options?: readonly BlockOption[];
  /** What a `select` offers: `static` (its `options`), `users` or `rooms`. */
  readonly source?: string;
  readonly multiple?: boolean;
  readonly maxSelected?: number;
  /** The types of room that a `select` offers. Absent for all. */
  readonly roomTypes?: readonly string[];
  /** Whether a `select` of rooms starts with the room that the user has open. */
  readonly defaultToCurrentRoom?: boolean;
  /** The format of a `text_input`: `email`, `url`, `integer` or `decimal`. */
  readonly format?: string;
  readonly multiline?: boolean;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly min?: number;
  readonly max?: number;
  /** When a `text_input` with `dispatch` sends its value: `enter`, `input` or both. */
  readonly dispatchOn?: readonly string[];
}

export interface BlockOption {
  /** An opaque ID. The bot's own value stays on the server. */
  readonly value: string;
  readonly text: BlockText;
  readonly description?: BlockText;
  /** The heading of the option's group. */
  readonly group?: string;
  /** The link that an option of an `overflow` menu opens. */
  readonly url?: string;
}

/** A text in a block or a control. */
export interface BlockText {
  readonly text: string;
  /** Whether `text` is Markdown. Otherwise, show it literally. */
  readonly markdown?: boolean;
}

/**
 * The values of a view's controls, by ID. An omitted control has its initial value, and an
 * unknown ID is ignored.
 */
export type BlockValues = Readonly<Record<string, readonly string[]>>;

/**
 * A bot account, as administrators see it. Despite its type, `rights` can have every
 * `AnyBotPermission`.
 */
export interface Bot {
  readonly userId: string;
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName: string;
  /** The callback URL for slash commands and button presses. */
  readonly url?: string;
  /**
   * The bot's rights, as for API keys. `read` allows read-only operations, and `write` allows
   * the other actions of a member. At least one of the two is required. In the Slack-compatible
   * API, `users` allows listing users and reading their email addresses, and `rooms` allows
   * discovering, joining, creating and managing rooms.
   */
  readonly rights: readonly BotPermission[];
  /**
   * Narrower rights in the Slack-compatible API: `list_users`, `list_channels`, `join_channels`,
   * `start_direct`, `pin` and `post_public`. A later release can add values. A bot without any
   * omits the field.
   */
  readonly extraRights?: readonly string[];
  readonly features?: BotFeatures;
  readonly commands: readonly BotCommand[];
  readonly protocol?: BotProtocol;
  readonly createdAt: string;
  /** When the bot was last active, accurate to the hour. Absent if it has never been active. */
  readonly usedAt?: string;
}

/** Absent fields are unchanged. An empty `url` removes the callback URL. */
export interface BotChange<Permission = BotPermission> {
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string;
  readonly url?: string | undefined;
  /**
   * The bot's rights, as for API keys. `read` allows read-only operations, and `write` allows
   * the other actions of a member. At least one of the two is required. In the Slack-compatible
   * API, `users` allows listing users and reading their email addresses, and `rooms` allows
   * discovering, joining, creating and managing rooms.
   */
  readonly rights?: readonly Permission[] | undefined;
  /**
   * Narrower rights in the Slack-compatible API: `list_users`, `list_channels`, `join_channels`,
   * `start_direct`, `pin` and `post_public`. A later release can add values. A bot without any
   * omits the field.
   */
  readonly extraRights?: readonly string[] | undefined;
  readonly features?: BotFeatures | undefined;
  /**
   * A Slack app manifest in JSON or YAML. It supplies each field that the request omits, but
   * never changes a username.
   */
  readonly manifest?: string | undefined;
  readonly commands?: readonly BotCommand[] | undefined;
  readonly protocol?: BotProtocol | undefined;
}

/** A slash command of a bot, run as `/name` in a room. */
export interface BotCommand {
  /** The command name that users type after a slash. It has no spaces or slashes. */
  readonly name: string;
  /** A hint that describes the command's arguments. */
  readonly hint?: string | undefined;
  readonly description?: string | undefined;
}

/**
 * The settings of a Slack app. An update replaces the whole object. A bot with the defaults
 * omits it.
 */
export interface BotFeatures {
  /** The subscribed events, such as `message.im`. Absent for all events. */
  readonly events?: readonly string[];
  readonly shortcuts?: readonly {
    readonly type: "global" | "message";
    readonly callbackId: string;
    readonly name: string;
    readonly description?: string;
  }[];
  /** The commands whose text has IDs in place of user and channel names. */
  readonly escapedCommands?: readonly string[];
  /** Whether the commands are also offered in rooms that the bot has not joined. */
  readonly globalCommands?: boolean;
  readonly homeTab?: boolean;
  readonly messagesTabHidden?: boolean;
  readonly messagesTabReadOnly?: boolean;
  /** Present for an assistant or agent. */
  readonly agent?: {
    /** True for `assistant_view`, false for `agent_view`. */
    readonly assistant?: boolean;
    readonly description?: string;
    readonly suggestedPrompts?: readonly {
      readonly title: string;
      readonly message: string;
    }[];
  };
  /** The exceptions to the bot's `url`. Unused in Socket Mode. */
  readonly requestUrls?: readonly {
    /** A command's name. Absent for the URL of actions, shortcuts and views. */
    readonly command?: string;
    /** An absolute URL, or a path on the host of the bot's `url`. */
    readonly url: string;
  }[];
}

/** The tabs of the direct conversation with a bot. */
export interface BotHome {
  readonly homeTab: boolean;
  readonly messagesTabHidden: boolean;
  /** Clients hide the composer. The server does not enforce it. */
  readonly messagesTabReadOnly: boolean;
  readonly view?: BotView;
}

/** A bot's API token and the secret that signs its callbacks. Both are returned only once. */
export interface BotKeys {
  readonly token: string;
  /** The secret used to sign callbacks. Present if the bot has a `url`. */
  readonly secret?: string;
}

/**
 * The permissions that apply to every API. `AnyBotPermission` adds those of the
 * Slack-compatible API.
 */
export type BotPermission = "read" | "write";

/**
 * The format in which the server calls the bot. With `slack`, it receives events, slash
 * commands and actions in Slack's format, at its `url`, or over Socket Mode if it has none.
 * Responses omit the default, `kodama`.
 */
export type BotProtocol = "kodama" | "slack";

/** A bot's response to a command or a button press. Only the calling user receives it. */
export interface BotResponse {
  /** A reply shown only to the caller. Absent if there is none. */
  readonly text?: string;
  /**
   * Present if the reply has buttons and was therefore also sent as an `ephemeral` frame. A
   * client that receives those frames ignores `text`.
   */
  readonly ephemeralId?: string;
  /**
   * A dialog to show before the button acts. Returned only with `ask_confirmation`. Clients
   * supply absent titles and labels.
   */
  readonly confirmation?: ButtonConfirmation;
}

export interface BotStatus {
  /** Shown after the name of the bot. An empty text clears the status. */
  readonly text: string;
  /** The thread in which the bot will answer. */
  readonly threadSeq?: number | undefined;
}

export type BotTab = "home" | "messages";

/** A Home tab, or one view of a modal. */
export interface BotView {
  readonly viewId: string;
  /** The first view of the same modal. */
  readonly rootViewId: string;
  /** The bot. */
  readonly userId: string;
  /** Increases with each update. */
  readonly version: number;
  /** Absent in a Home tab. */
  readonly title?: string;
  /** The label of the submit button. Absent if the view cannot be submitted. */
  readonly submit?: string;
  /** The label of the button that closes this view. */
  readonly close?: string;
  /** Whether closing this view closes the whole modal. */
  readonly clearOnClose?: boolean;
  readonly blocks: readonly Block[];
}

/**
 * A dialog to show before the button acts. Returned only with `ask_confirmation`. Clients
 * supply absent titles and labels.
 */
export interface ButtonConfirmation {
  readonly title?: string;
  /** Markdown. */
  readonly text?: string;
  readonly confirmLabel?: string;
  readonly cancelLabel?: string;
  /** Whether the action is destructive. */
  readonly danger: boolean;
}

/** The call of a room. */
export interface Call {
  readonly callId: string;
  /** One item per device, in the order of joining. */
  readonly participants: readonly CallParticipant[];
  /** The link of an external meeting. Absent for a WebRTC call. */
  readonly meetingUrl?: string;
}

/** One connection in a call. A user can join from several devices. */
export interface CallParticipant {
  readonly sessionId: string;
  readonly userId: string;
}

/**
 * Present on the message that the server posts when a call ends. Clients cannot set it.
 * Editing such a message returns 403.
 */
export interface CallSummary {
  /** How long the call was `active`, in seconds. Ringing does not count. */
  readonly durationS: number;
  /** The users who joined, in order. */
  readonly userIds: readonly string[];
  /** True if only the user who started the call joined it. Otherwise absent. */
  readonly missed?: boolean;
}

/** Changed messages in ascending order of `rev`. After applying them, the caller is at `rev`. */
export interface ChangePage {
  readonly messages: readonly Message[];
  /** The revision that the client has reached after applying this page. */
  readonly rev: number;
  readonly hasMore: boolean;
}

export interface ChangedProfiles {
  readonly users: readonly User[];
  readonly nextCursor: string;
  /** True if the changes are unknown. `users` is empty then: treat every profile as stale. */
  readonly reset: boolean;
}

/** A public channel that anyone may join. */
export interface Channel {
  readonly roomId: string;
  readonly roomType: "channel";
  /** The room name. It follows the same rules as a display name. */
  readonly name: string;
  readonly membersCount: number;
  /** Absent if the channel has no topic. */
  readonly topic?: string;
  /** Whether the caller is a member. */
  readonly joined: boolean;
  readonly createdAt: string;
  /** Present if the room is archived (read-only). */
  readonly archived?: true;
}

/** A runtime setting. Values have the syntax of environment variables. */
export interface ConfigSetting {
  readonly key: string;
  /** The configured, stored or default value. Empty for a secret. */
  readonly value: string;
  readonly default: string;
  /** Whether only the configuration file, the environment or a flag can change it. */
  readonly locked: boolean;
  readonly secret: boolean;
  /** Whether a value is configured or stored. */
  readonly isSet: boolean;
  /** Why the stored value is not in effect. */
  readonly problem?: string;
}

/**
 * The new values by key, in the syntax of environment variables. `null` removes a stored
 * value.
 */
export type ConfigValues = Readonly<Record<string, string | null>>;

/** Present if the message was sent with `confirm`. */
export interface Confirmations {
  readonly count: number;
  /** Whether the caller has confirmed. If a WebSocket frame omits it, keep the previous value. */
  readonly mine?: boolean;
}

/** An external identity that the identity provider has verified. */
export interface ConfirmedIdentity {
  /** A proof of the external identity, valid for ten minutes. */
  readonly identity: string;
  /** Whether the identity is linked to an account. */
  readonly known: boolean;
  /**
   * True if the identity is not linked, but an account has its verified email address. Offer to
   * link that account.
   */
  readonly accountExists?: boolean;
  readonly username: string;
  readonly displayName: string;
}

export interface ConnectionReport {
  /** Whether all steps succeeded. */
  readonly ok: boolean;
  /** Ends with the first step that failed. */
  readonly steps: readonly {
    readonly name: "connect" | "tls" | "discovery" | "keys" | "credentials" | "send";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk that `detail` describes. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

export interface CreatedApiKey {
  readonly keyId: string;
  readonly name: string;
  readonly rights: readonly ApiKeyRight[];
  readonly state: ApiKey["state"];
  readonly createdAt: string;
  readonly expiresAt?: string;
  /** The secret. */
  readonly key: string;
}

/** A new incoming webhook. The URL is returned only once. */
export interface CreatedIncomingWebhook extends IncomingWebhook {
  /** The secret URL for posting messages (`POST /webhooks/{secret}`). */
  readonly url: string;
  /** The secret used to sign button callbacks. */
  readonly secret?: string;
}

/** A new MCP client. The token is returned only once. */
export interface CreatedMcpClient extends McpClient {
  readonly token: string;
  /** The URL of the MCP endpoint. */
  readonly url: string;
}

/** A new outgoing webhook. The signing secret is returned only once. */
export interface CreatedOutgoingWebhook extends OutgoingWebhook {
  readonly secret: string;
}

export interface CredentialPage {
  readonly credentials: readonly UserCredential[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

export interface Credentials {
  readonly username: string;
  readonly password: string;
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId?: string | undefined;
}

export interface CustomEmoji {
  /** The emoji name, without the colons. */
  readonly name: string;
  /**
   * The image URL, for use in an `img` element. It needs no token and changes when the image is
   * replaced.
   */
  readonly url: string;
  /** The user who added the emoji. The user may have been deleted. */
  readonly userId: string;
}

/** A channel that new accounts join, unless it is archived. */
export interface DefaultChannel {
  readonly roomId: string;
  /** The room name. It follows the same rules as a display name. */
  readonly name: string;
  readonly archived: boolean;
}

/**
 * The sample accounts, for `POST /auth/login`. Present only while the server runs with
 * `--demo`.
 */
export interface DemoSignIn {
  /** The public password of all sample accounts. */
  readonly password: string;
  /** The sample users. */
  readonly accounts: readonly {
    /** The name to sign in with. */
    readonly username: string;
    /** The name that other users see. */
    readonly displayName: string;
    /** Whether the user was an administrator when the server started. */
    readonly admin: boolean;
  }[];
}

/** A user's device. `signedInAt` is null without a session, and `push` without a subscription. */
export interface Device {
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId: string;
  /** When the device signed in. Null if an application backend issues its tokens. */
  readonly signedInAt: string | null;
  /** The device's push service, or null if it is not subscribed. */
  readonly push: PushKind | null;
}

/**
 * The `seq` that a device has acknowledged in a room (`curMaxSeq`), and the room's newest
 * `seq`.
 */
export interface DeviceCursor {
  readonly roomId: string;
  /** The highest `seq` that this device has acknowledged. */
  readonly curMaxSeq: number;
  /** The `seq` of the room's latest message. */
  readonly lastSeq: number;
}

/** What happened on one device. */
export interface DeviceDelivery {
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId: string;
  /** The client of the device's session, as in the list of sessions. */
  readonly client?: string;
  readonly push?: PushKind;
  /**
   * True if the device has reported the message as delivered, at any time. Absent if there is no
   * such record.
   */
  readonly received?: boolean;
  /**
   * The result of the push notification; absent if there was none. `gone`: the subscription has
   * expired. `unavailable`: the push service failed temporarily. `quiet_hours`: it was
   * postponed. `pending`: there is no result yet.
   */
  readonly outcome?: "accepted" | "rejected" | "gone" | "unavailable" | "misconfigured" | "quiet_hours" | "pending";
  /** The push service's status code or error, in English. */
  readonly detail?: string;
  readonly at?: string;
  readonly retryAt?: string;
}

export interface DirectoryPage {
  readonly users: readonly User[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** The caller's unsent message in a room or thread. */
export interface Draft {
  readonly roomId: string;
  /** The root message of the thread. */
  readonly threadSeq?: number | undefined;
  /** The draft's revision. */
  readonly rev: number;
  readonly content: string;
  readonly quoteSeq?: number | undefined;
  readonly inRoom?: boolean | undefined;
  readonly confirm?: boolean | undefined;
  /** A poll that may be incomplete. */
  readonly poll?: DraftPoll | undefined;
  readonly files: readonly Attachment[];
}

export interface DraftList {
  readonly drafts: readonly Draft[];
}

/** A poll that may be incomplete. */
export interface DraftPoll {
  /** Absent if `content` is the question. */
  readonly question?: string | undefined;
  readonly options: readonly string[];
  readonly multiple: boolean;
  readonly anonymous: boolean;
}

/** A new version of the draft with the revision `rev`. */
export interface DraftUpdate {
  /** A room ID. A backend can also send `external:` and the room's external ID. */
  readonly roomId: string;
  /** The root message of the thread. */
  readonly threadSeq?: number | undefined;
  /** The current revision, or 0 if there is no draft. */
  readonly rev: number;
  readonly content: string;
  readonly quoteSeq?: number | undefined;
  readonly inRoom?: boolean | undefined;
  readonly confirm?: boolean | undefined;
  readonly poll?: DraftPoll | undefined;
  /**
   * The caller's unsent files in this room. They do not expire while the draft has them. Other
   * IDs are dropped.
   */
  readonly fileIds?: readonly string[] | undefined;
  /** Identifies the writer. It has the format of a session's device ID. */
  readonly deviceId?: string | undefined;
  /** Increases with each write of the device. */
  readonly writeSeq?: number | undefined;
}

/** The server settings that administrators can change. */
export interface EditableSettings {
  /** The server name shown in invitations. Defaults to `Kodama`. */
  readonly name: string;
  /**
   * The registration policy: open to anyone, by invitation only, or closed. When registration is
   * closed, invitations cannot create accounts either.
   */
  readonly registration: "open" | "invite" | "closed";
  /**
   * `members`, the default, if everyone can invite members. Otherwise `admins`. Setting it
   * removes the values of `permissions.invite-members` and `permissions.invite-guests` that
   * contradict it.
   */
  readonly invites: "admins" | "members";
  /** Who can add custom emoji. Defaults to `members`. */
  readonly emoji: "admins" | "members";
  /** How long a message can be edited, in seconds. The default, 0, means no limit. */
  readonly editWindowS: number;
  /** The maximum file size in bytes. Defaults to 100 MiB. */
  readonly maxFileSize: number;
  /**
   * The retention period in days for rooms without their own policy. The default, 0, keeps
   * messages forever.
   */
  readonly retentionDays: number;
  /**
   * Who can set a room's retention policy. Defaults to `admins`. With `owners`, each room's
   * owner can also set it.
   */
  readonly roomRetention: "admins" | "owners";
  /**
   * The email domains allowed when registration is open. Users must verify an address in one of
   * them through `POST /auth/register/email`. The default, an empty list, requires no email
   * address. Invitations are not restricted.
   */
  readonly emailDomains: readonly string[];
  /** The storage quota for all files, in bytes. The default, 0, means unlimited. */
  readonly fileQuota: number;
  /** The storage quota per user, in bytes. The default, 0, means unlimited. */
  readonly fileQuotaPerPerson: number;
  /** The days after which audit log entries expire. 0, the default, keeps them. */
  readonly auditRetentionDays?: number;
  /** Whether clients may store messages on the device. Defaults to true. */
  readonly offlineStorage?: boolean;
  /** Whether the server fetches previews of links in messages. Defaults to false. */
  readonly linkPreviews?: boolean;
  /** The template for links to external meetings. Absent if there is none. */
  readonly meetingUrlTemplate?: string;
  /** The words and phrases that messages must not contain. */
  readonly blockedWords?: readonly string[];
}

export interface EmailAddress {
  /** Absent if the account has no address. */
  readonly email?: string;
  /** The address that awaits verification. */
  readonly pendingEmail?: string;
  /** Whether LDAP or SCIM manages the address and the username. */
  readonly managed: boolean;
  /** Whether the server can send email. */
  readonly available: boolean;
}

export interface EmailAddressChange {
  /** An empty string removes the address. */
  readonly email: string;
  /**
   * The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a
   * language that it lacks.
   */
  readonly language?: string | undefined;
}

/** A request to send one invitation to each email address. */
export interface EmailInviteRequest extends GuestInviteOptions {
  readonly emails: readonly string[];
  /**
   * The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a
   * language that it lacks.
   */
  readonly language?: string | undefined;
  readonly roomIds?: readonly string[] | undefined;
  /** The invitation's lifetime in seconds. Defaults to 7 days. */
  readonly expiresIn?: number | undefined;
}

/** Email for missed mentions and direct messages. */
export interface EmailNotificationSettings {
  /** The user's choice. True by default. */
  readonly enabled: boolean;
  /** Whether the server sends such email and the account has an address. */
  readonly available: boolean;
  /** `en` for every language but Japanese. Use `languageTag` instead. */
  readonly language: "en" | "ja";
  /**
   * The BCP 47 tag of the language. Defaults to that of the newest push subscription, or else
   * English.
   */
  readonly languageTag?: string;
  /** How long a message must stay unread. Absent if the server sends no such email. */
  readonly delayS?: number;
}

export interface EmojiList {
  /** Sorted by name. */
  readonly emoji: readonly CustomEmoji[];
  /** Present if the caller can add custom emoji. */
  readonly mayAdd?: true;
}

/** The result of enrolling an authenticator app at sign-in. */
export interface EnrolledTwoFactor {
  readonly session: Grant;
  /** Returned only once. */
  readonly recoveryCodes: readonly string[];
}

/** Oldest first. `hasMore` is true if the requested range has older events. */
export interface EventPage {
  readonly events: readonly RoomEvent[];
  /** Whether the requested range has older events. */
  readonly hasMore: boolean;
}

/** Who can publish live events to a room. `backend` allows only `POST /admin/events`. */
export type EventsFrom = "members" | "admins" | "backend";

/** The storage quota that the file would exceed. Present for `over_quota`. */
export interface ExceededQuota {
  /** The quota's scope: `server` for all files, or `person` for the caller's files. */
  readonly of: "server" | "person";
  /** The quota in bytes. */
  readonly bytes: number;
  /** The remaining space in bytes. */
  readonly left: number;
}

/** An external identity to link in advance, identified by email address or by subject. */
export interface ExpectedIdentity {
  /** A provider ID from `GET /auth/providers`. */
  readonly providerId: string;
  /** The user's permanent identifier at the provider (the `sub` claim). */
  readonly subject?: string | undefined;
  readonly email?: string | undefined;
}

/** The status of an export of all rooms. */
export interface Export {
  readonly exportId: string;
  readonly state: "running" | "done" | "failed";
  /** The number of rooms exported so far. */
  readonly rooms: number;
  /** The total number of rooms. 0 until the download starts. */
  readonly allRooms: number;
  /** The number of messages exported so far, without deleted ones. */
  readonly messages: number;
  /** A single-use download path on this server. Returned only when the export is created. */
  readonly url?: string;
}

/** An event that could not be delivered within a day. `rev` is 0 for a new message. */
export interface FailedDelivery {
  readonly seq: number;
  /** The revision of the change, or 0 for a new message. */
  readonly rev: number;
  readonly givenUpAt: string;
  readonly error: string;
  /** Whether the event is queued for redelivery. */
  readonly again: boolean;
}

export interface FileLink {
  readonly fileId: string;
  /** A path on the server or an absolute URL. */
  readonly url: string;
  /**
   * The URL of the smallest thumbnail. Its `preview` parameter can be changed to any width in
   * the file's `preview` list.
   */
  readonly previewUrl?: string;
  readonly expiresAt: string;
  /** True if the file is a voice message with a stored transcript. Otherwise absent. */
  readonly hasTranscript?: boolean;
}

/** A match in the text of an attached file. */
export interface FileMatch {
  readonly fileId: string;
  /**
   * Plain text from the file around the match, at most about 240 characters. For a voice
   * message, it is from the transcript that a model made.
   */
  readonly excerpt: string;
  /** The matching ranges in `excerpt`, in ascending order and without overlaps. */
  readonly matches: readonly MatchRange[];
  /** The PDF page or the slide of the excerpt, counted from 1. Absent for other formats. */
  readonly page?: number;
}

export interface FilePage {
  readonly files: readonly SentFile[];
  readonly nextCursor?: string;
}

/** The first administrator of a new server, and the initial settings. */
export interface FirstAccount extends Credentials {
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /** The team name. */
  readonly name?: string | undefined;
  /**
   * The registration policy: open to anyone, by invitation only, or closed. When registration is
   * closed, invitations cannot create accounts either.
   */
  readonly registration?: "open" | "invite" | "closed" | undefined;
  /** The administrator's email address. It applies without verification. */
  readonly email?: string | undefined;
  /**
   * The code from the setup link that a server without an administrator logs at startup.
   * Creating the first administrator requires it, unless the request has an API key with the
   * `manage` right, or comes directly from the server's own machine: from loopback, addressed to
   * `localhost` or a loopback address, without forwarding headers and without a foreign
   * `Origin`. A missing, wrong or used code returns 403 with the reason `setupCode`.
   */
  readonly setupCode?: string | undefined;
}

/** An entry in the caller's thread list. */
export interface FollowedThread {
  /** The thread's root message. */
  readonly message: Message;
  /** The number of other users' replies that the caller has not read. */
  readonly unread: number;
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly readSeq: number;
}

/**
 * A copy of the forwarded message. The copy and its files belong to the new room, so edits,
 * deletion and retention of the source do not affect them. `userId`, `roomId` and `seq` are
 * present only if the source is a channel.
 *
 * `content` is the source's text, followed by any text that it forwarded as a quote. It is cut
 * at 32,768 bytes. If the source is a forward that adds nothing, this is a copy of the message
 * that it forwarded.
 */
export interface Forwarded {
  readonly timestamp: string;
  /**
   * Text without NUL characters. The limit is 4,000 code points for the type `text` and 32,768
   * bytes of UTF-8 for a shared note or another type. Longer content returns 413. A `text`
   * message that has only whitespace and invisible characters returns 422. On the WebSocket,
   * these errors are `too_large` and `bad_request`, and `welcome` reports both limits.
   */
  readonly content: string;
  readonly files?: readonly Attachment[];
  readonly userId?: string;
  readonly roomId?: string;
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly seq?: number;
}

/** The result of a sign-in: the user and the tokens. */
export interface Grant {
  readonly user: User;
  /** The device that the tokens are bound to. Send it in the WebSocket `hello` frame. */
  readonly deviceId: string;
  readonly accessToken: string;
  /** A single-use token for `POST /auth/refresh`. */
  readonly refreshToken: string;
  /** The number of seconds until the access token expires. */
  readonly expiresIn: number;
}

/** A named set of users that can be mentioned with `@handle`. */
export interface Group {
  readonly groupId: string;
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly handle: string;
  readonly name: string;
  readonly membersCount: number;
  /** The rooms that members are added to. Only for administrators. */
  readonly roomIds?: readonly string[];
  /** Where the members are managed. */
  readonly source: "local" | "ldap" | "scim" | "openid";
}

export interface GroupMemberPage {
  readonly users: readonly User[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** The range of a user group's `@handle` or of `@here`. */
export interface GroupMention {
  /** The offset of the `@`, in Unicode code points. */
  readonly from: number;
  /** The offset just past the end of the handle, in Unicode code points. */
  readonly to: number;
  /** The mentioned user group. Absent for `@here`. */
  readonly groupId?: string;
  /** Present for `@here`. */
  readonly here?: true;
}

export interface GroupPage {
  readonly groups: readonly Group[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** The fields of an invitation for guests. They do not affect an existing account. */
export interface GuestInviteOptions {
  /**
   * If true, new accounts are guests. Requires `roomIds`. An existing account that accepts the
   * invitation is unchanged.
   */
  readonly guest?: boolean | undefined;
  /**
   * The seconds from registration until the guest is deactivated. Requires `guest`. Unlimited by
   * default.
   */
  readonly guestExpiresIn?: number | undefined;
}

/** The results of the health checks of all processes. */
export interface Health {
  /** Critical problems come first. Empty if all checks pass. */
  readonly problems: readonly HealthProblem[];
}

export interface HealthProblem {
  /**
   * `disk`, `backup`, `certificate`, `config`, `requirements`, `ownership`, `message_loss`,
   * `queue_policy`, `clock`, `jobs`, `skipped_items`, `email`, `mailbox`, `directory`,
   * `sso_logout`, `search`, `scanner`, `model` or `backend_webhook`. Later releases may add
   * checks.
   */
  readonly check: string;
  /** Identifies the problem, such as `disk_low`. */
  readonly code: string;
  /** A critical problem keeps users from chatting or loses their messages. */
  readonly severity: "warning" | "critical";
  /** The `server.name` of the process that found it. */
  readonly processId: string;
  readonly since: string;
  /** The problem, in one line. */
  readonly summary: string;
  /** Figures or names. May be empty. */
  readonly detail: string;
  /** An error message in English. May be empty. */
  readonly cause: string;
  /** How to fix the problem. Settings and commands are in backticks. */
  readonly remedy: string;
}

/** The parts that `include` requested. */
export interface HistoryParts {
  /** The version of the members and events, read before them. Compare it only for equality. */
  readonly stateRev: string;
  /** The body of `GET /rooms/{room_id}/members`. */
  readonly members?: MemberPage;
  /** The body of `GET /rooms/{room_id}/pins`. */
  readonly pins?: {
    readonly messages: readonly Message[];
  };
  /** The body of `GET /rooms/{room_id}/events`. */
  readonly events?: EventPage;
  /** The body of `GET /users?ids=` for up to 100 authors of the page who are not in `members`. */
  readonly authors?: {
    readonly users: readonly User[];
  };
}

/** A STUN or TURN server, assignable to `RTCIceServer`. TURN credentials expire. */
export interface IceServer {
  readonly urls: string[];
  /**
   * Only for TURN. Unless it is the static `calls.turn-username`, it starts with the Unix time
   * at which the credential expires.
   */
  readonly username?: string;
  /** Only for TURN. Valid for `calls.credential-lifetime` unless it is static. */
  readonly credential?: string;
}

/** An external identity that is linked to an account. */
export interface Identity {
  readonly identityId: string;
  readonly providerId: string;
  /** The provider's display name. */
  readonly provider: string;
  /** The user's name at the provider. */
  readonly label: string;
  /**
   * Present if the link is pending its first sign-in. `label` is then the expected email address
   * or subject.
   */
  readonly expected?: true;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** An identity provider for single sign-on. */
export interface IdentityProvider {
  /** The provider's key in the server configuration. */
  readonly providerId: string;
  /** The provider's display name. */
  readonly name: string;
}

export interface IdentityRegistration {
  readonly identity: string;
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId?: string | undefined;
  /** An invitation code. */
  readonly invite?: string | undefined;
  /**
   * The code from the setup link that a server without an administrator logs at startup.
   * Creating the first administrator requires it, unless the request has an API key with the
   * `manage` right, or comes directly from the server's own machine: from loopback, addressed to
   * `localhost` or a loopback address, without forwarding headers and without a foreign
   * `Origin`. A missing, wrong or used code returns 403 with the reason `setupCode`.
   */
  readonly setupCode?: string | undefined;
}

/** The status of an import. */
export interface Import {
  readonly importId: string;
  /**
   * The import's state. It is also `failed` if the file has no recognizable data or exceeds a
   * limit or needs a user mapping.
   */
  readonly state: "running" | "done" | "failed";
  /** A progress message, or the failure reason. */
  readonly told: string;
  /** The import report. Empty until the import is done. */
  readonly report: {
    /**
     * Counts for `people`, `rooms`, `messages`, `files`, `emoji`, `replies`, `reactions`,
     * `edited`, `pinned` and `other`. In each, `read` is the sum of the other counts. `guests`
     * counts the guests among `people`.
     */
    readonly counted?: Readonly<Record<string, ImportCounts>>;
    /**
     * Notes to review (administrators, settings), followed by the first 200 skipped or failed
     * records for each reason.
     */
    readonly named?: readonly string[];
    /** The notes with which `named` starts. */
    readonly notes?: readonly string[];
    /**
     * The export's users without bots. Those with `candidates` come first, then those who need a
     * password.
     */
    readonly users?: readonly ImportedUser[];
  };
}

export interface ImportCounts {
  readonly read: number;
  readonly imported: number;
  readonly thereAlready: number;
  readonly leftOut: number;
  readonly failed: number;
}

/** An administrator's decisions about the users of an export. */
export interface ImportMapping {
  readonly users: readonly {
    /** The user's `id` in the report. */
    readonly id: string;
    /**
     * The user's account. Without it, the user gets a new one, unless an account has the user's
     * email address.
     */
    readonly account?: string | undefined;
  }[];
}

/** A user of an export, and the account that gets the user's messages and rooms. */
export interface ImportedUser {
  /** The user's ID in the export. */
  readonly id: string;
  readonly name: string;
  /** The username in the export. */
  readonly username: string;
  readonly email?: string;
  /** How an existing account was found. Absent for a new account. */
  readonly matchedBy?: "earlier_import" | "mapping" | "email";
  readonly account?: LocalAccount;
  /**
   * Up to ten accounts with a similar name. The mapping must name an account for this user, or
   * confirm a new one.
   */
  readonly candidates: readonly LocalAccount[];
}

export interface InboxMessages {
  /** One page per range, in the same order. */
  readonly pages: readonly {
    readonly messages: readonly Message[];
    readonly hasMore: boolean;
    /** The room revision up to which the messages are current. */
    readonly rev: number;
  }[];
  /** The single messages that the caller can read, as far as they fit into the response. */
  readonly messages: readonly Message[];
  /** The authors. */
  readonly users: readonly User[];
}

/** A URL at which an integration posts messages to a room. */
export interface IncomingWebhook {
  readonly webhookId: string;
  /** The default sender name, used if a request specifies none. */
  readonly name: string;
  /** The callback URL for button presses. */
  readonly calls?: string;
  /** The user who created the webhook. */
  readonly userId: string;
  readonly createdAt: string;
  /** When the webhook was last used, accurate to the hour. Absent if it has never been used. */
  readonly usedAt?: string;
}

/** The integrations of a room, as every member can see them. */
export interface Integrations {
  readonly outgoingWebhooks: readonly OutgoingWebhookSummary[];
}

/** An invitation, as the invitee sees it. */
export interface Invitation extends GuestInviteOptions {
  /** The server's name. */
  readonly name: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly invitedBy: string;
  /**
   * Present if the code came from a registration email rather than from an inviter. `invitedBy`
   * is then the server's name.
   */
  readonly asked?: true;
  readonly rooms: readonly {
    readonly roomId: string;
    readonly name: string | null;
  }[];
  readonly expiresAt: string;
  /**
   * The active account that has the address of an email invitation. The invitation cannot create
   * another.
   */
  readonly account?: {
    readonly username: string;
    /**
     * Whether `POST /auth/claim` can set its password: the account is imported, has no sign-in
     * method or second factor, is neither an administrator nor a user manager, and shares its
     * address with no active account.
     */
    readonly claimable: boolean;
  };
}

/** An invitation, as its creator sees it. */
export interface Invite extends GuestInviteOptions {
  readonly inviteId: string;
  /** The user who created the invitation. */
  readonly userId: string;
  readonly createdAt: string;
  readonly expiresAt: string;
  /** The number of remaining uses. Absent if unlimited. */
  readonly usesLeft?: number;
  readonly roomIds: readonly string[];
  /** The address that the invitation was emailed to. Absent for a shareable link. */
  readonly sentTo?: string;
  /** The SMTP server's response, if it rejected the email. */
  readonly undeliverable?: string;
}

/** The options of a new invitation. */
export interface InviteRequest extends GuestInviteOptions {
  /** The rooms that the invitee joins. The caller must be allowed to add members to them. */
  readonly roomIds?: readonly string[] | undefined;
  /** The invitation's lifetime in seconds. Defaults to 7 days. */
  readonly expiresIn?: number | undefined;
  /** The maximum number of uses. Unlimited by default. */
  readonly uses?: number | undefined;
}

export interface JoinCallRequest {
  /**
   * From the `welcome` frame of the caller's open connection with the `calls` feature. Any other
   * value returns 422.
   */
  readonly sessionId: string;
  /**
   * Joins only this call, and returns 404 if it has ended. Use it to answer or rejoin, so that
   * no new call starts.
   */
  readonly callId?: string | undefined;
  /**
   * If the request starts a call, makes it an external meeting with a `meetingUrl`. Returns 422
   * unless `meetingUrlTemplate` is set. A meeting rings like a call, but has up to 1,000
   * participants and no ICE servers.
   */
  readonly meeting?: boolean | undefined;
}

/** A call and the configuration for its peer connections, assignable to `RTCConfiguration`. */
export interface JoinedCall extends Call {
  /**
   * The `iceServers` of an `RTCPeerConnection`. Empty unless `calls.stun-urls` or
   * `calls.turn-urls` is set.
   */
  readonly iceServers: IceServer[];
  /** The `iceTransportPolicy` to use. Absent unless `calls.relay-only` is set. */
  readonly iceTransportPolicy?: "relay";
}

/**
 * Absent until it is set, which means `all`. To change it, use `PUT
 * /users/me/notifications/large-channels`.
 */
export type LargeChannelLevel = "all" | "mentions";

/** The latency of one pipeline step. A sample has null instead if there were no measurements. */
export interface LatencyPercentiles {
  readonly count: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}

export interface LdapStatus {
  readonly configured: boolean;
  /** The directory's URL. */
  readonly url?: string;
  /** Whether a sync or dry run is in progress. */
  readonly running?: boolean;
  readonly lastSync?: LdapSyncReport;
  readonly lastDryRun?: LdapSyncReport;
}

export interface LdapSyncReport {
  /** `stopped` means that the sync exceeded the deactivation threshold. */
  readonly state: "done" | "stopped" | "failed";
  readonly finishedAt: string;
  /** Why the sync stopped or failed. */
  readonly error?: string;
  readonly users: {
    readonly created: number;
    readonly updated: number;
    readonly deactivated: number;
    readonly reactivated: number;
  };
  readonly groups: {
    readonly created: number;
    readonly updated: number;
    readonly deleted: number;
  };
  /** The first 100 changes. */
  readonly changes: readonly string[];
  /** The first 100 problems with individual directory entries. */
  readonly problems: readonly {
    /** The entry's distinguished name. */
    readonly dn: string;
    readonly detail: string;
  }[];
  readonly problemsCount: number;
}

export interface LdapSyncRequest {
  /** If true, reports the changes without applying them. */
  readonly dryRun?: boolean | undefined;
  /** If true, ignores the deactivation threshold. */
  readonly force?: boolean | undefined;
}

export interface LdapTestResult {
  /** Whether all steps succeeded. */
  readonly ok: boolean;
  readonly steps: readonly {
    readonly name: "connect" | "tls" | "bind" | "users" | "groups";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk that `detail` describes. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

/** A legal hold on a room or on a user's messages. */
export interface LegalHold {
  readonly holdId: string;
  readonly roomId?: string;
  readonly userId?: string;
  /** The name of the room or user when the hold was created. Empty for a direct room. */
  readonly name: string;
  readonly reason: string;
  readonly createdAt: string;
}

/** The fields come from another website. Display them as plain text. */
export interface LinkPreview {
  readonly url: string;
  readonly title?: string;
  readonly description?: string;
  /** The name of the website. */
  readonly site?: string;
  /** The URL of the image on this server. Resolve it against the server's base URL. */
  readonly imageUrl?: string;
}

/** The encoding used to read the file. If names look garbled, specify another encoding. */
export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";

/** An account on this server. A dry run has none for a new user. */
export interface LocalAccount {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  readonly email?: string;
  readonly guest: boolean;
  readonly deactivated: boolean;
  /** Whether the account is active and has no sign-in method. */
  readonly needsPassword: boolean;
  /**
   * Whether to send an email invitation, with which the user chooses a password. Otherwise,
   * create a password reset link.
   */
  readonly invitable: boolean;
}

export interface MailboxAddressPage {
  readonly addresses: readonly RoomAddress[];
  readonly hasMore: boolean;
}

export interface MailboxAlias {
  /** A complete email address. Case is ignored. */
  readonly alias: string;
}

export interface MailboxStatus {
  readonly state: "off" | "connecting" | "connected" | "failing";
  /** What fails and how to fix it, in English. */
  readonly error?: string;
  /** The last successful check for new email. */
  readonly checkedAt?: string;
  /** The unread emails that stay in the inbox, because no room accepts them. */
  readonly skipped: number;
}

export interface MailboxTestResult {
  /** Whether all steps succeeded. */
  readonly ok: boolean;
  /** Ends with the first step that failed. */
  readonly steps: readonly {
    readonly name: "connect" | "tls" | "credentials" | "inbox";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk that `detail` describes. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

/** The settings that a Slack app manifest would give a bot. */
export interface ManifestPreview {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName: string;
  /**
   * Empty for Socket Mode. Absent if the manifest has no usable URL; an update then keeps the
   * current one.
   */
  readonly url?: string;
  /** The first request URL that was ignored as a placeholder. */
  readonly placeholderUrl?: string;
  /**
   * The bot's rights, as for API keys. `read` allows read-only operations, and `write` allows
   * the other actions of a member. At least one of the two is required. In the Slack-compatible
   * API, `users` allows listing users and reading their email addresses, and `rooms` allows
   * discovering, joining, creating and managing rooms.
   */
  readonly rights: readonly AnyBotPermission[];
  /**
   * Narrower rights in the Slack-compatible API: `list_users`, `list_channels`, `join_channels`,
   * `start_direct`, `pin` and `post_public`. A later release can add values. A bot without any
   * omits the field.
   */
  readonly extraRights: readonly string[];
  readonly features: BotFeatures;
  readonly commands: readonly BotCommand[];
  /** The scopes, events and features that need each right. */
  readonly reasons: readonly {
    readonly right: string;
    readonly neededBy: readonly string[];
  }[];
  readonly unsupported: readonly {
    readonly type: "scope" | "user_scope" | "event" | "user_event" | "feature";
    /** The scope, the event, or the path of a key in the manifest. */
    readonly name: string;
  }[];
}

/** The inclusive start and the exclusive end of a match, in Unicode code points. */
export type MatchRange = readonly [from: number, to: number];

/** An MCP client, such as an AI assistant, that acts on a user's behalf. */
export interface McpClient {
  readonly assistantId: string;
  readonly name: string;
  readonly createdAt: string;
  /** When the token was last used, accurate to the hour. Absent if it has never been used. */
  readonly usedAt?: string;
  /**
   * When the token expires. Present for an OAuth grant, and if it was created with a token from
   * `POST /admin/tokens`.
   */
  readonly expiresAt?: string;
  /** Present for an OAuth grant. Other tokens can read and write. */
  readonly scope?: McpScope;
  /** The host that received an OAuth grant. */
  readonly redirectHost?: string;
}

/** An OAuth authorization request that awaits the user's decision. */
export interface McpConsent {
  /** Chosen by the client and not verified. */
  readonly clientName: string;
  /** The host of the client ID metadata document. Absent for a registered client. */
  readonly clientHost?: string;
  readonly redirectHost: string;
  /** Whether the redirect leads to the user's own device. */
  readonly loopback: boolean;
  /** The widest scope that can be granted. Absent if there is an `error`. */
  readonly scope?: McpScope;
  /** Why the request cannot be approved. */
  readonly error?: string;
  /** The client's redirect URI with the error or with `access_denied`. */
  readonly cancelUrl: string;
}

/** The tools that an MCP client may call. `write` includes `read`. */
export type McpScope = "read" | "write";

export interface Member extends User {
  readonly role: Role;
  readonly joinedAt?: string;
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly readSeq: number;
  /**
   * The application's ID of the user. Only in a managed room, and only for that user and the
   * backend.
   */
  readonly externalId?: string;
  /** The application's data of the user. Only in a managed room. */
  readonly data?: Readonly<Record<string, unknown>>;
  /**
   * Why the user is a member. The membership ends with its last source. Absent for guests and
   * bots, and if the room has no linked group and the page has only direct members.
   */
  readonly sources?: readonly MembershipSource[];
}

export interface MemberPage {
  readonly members: readonly Member[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
  /** Present if the room has an active guest, on this page or any other. */
  readonly hasGuests?: true;
}

/** One reason why a user is a member. Only the type `group` has `groupId` and `handle`. */
export interface MembershipSource {
  /**
   * `direct`: the user joined or was added. `group`: the room is linked to one of the user's
   * groups. `sso`: the settings of an identity provider map one of the user's groups to the
   * room.
   */
  readonly type: "direct" | "group" | "sso";
  /** The user group. Present for the type `group`. */
  readonly groupId?: string;
  /** The group's handle. Present for the type `group`. */
  readonly handle?: string;
}

/** The range of a mention in Unicode code points. `from` is inclusive and `to` is exclusive. */
export interface Mention {
  /** The offset of the `@`, in Unicode code points. */
  readonly from: number;
  /** The offset just past the end of the name, in Unicode code points. */
  readonly to: number;
  /** The mentioned user. Absent for `@all`, which mentions all members except the sender. */
  readonly userId?: string;
}

export interface Message extends Placement {
  readonly roomId: string;
  /** The message's sequence number in the room. It is the same for all users. */
  readonly seq: number;
  readonly messageId: string;
  /** The sender. */
  readonly userId: string;
  /**
   * A client-generated UUID in canonical text form, used as an idempotency key. Together with
   * the room and sender, it identifies a message. The reply to a `send` frame echoes it
   * unchanged. In messages, it is lowercase.
   */
  readonly clientId: string;
  /**
   * Text without NUL characters. The limit is 4,000 code points for the type `text` and 32,768
   * bytes of UTF-8 for a shared note or another type. Longer content returns 413. A `text`
   * message that has only whitespace and invisible characters returns 422. On the WebSocket,
   * these errors are `too_large` and `bad_request`, and `welcome` reports both limits.
   */
  readonly content: string;
  /**
   * The content type, for clients to interpret. Applications can define their own types.
   * `deleted` and `file` are reserved for the server and cannot be sent. A type in the setting
   * `backend.message-types` needs an API key with the `manage` right.
   */
  readonly messageType: string;
  /** When the server accepted the message. Always sort by `seq`, not by this field. */
  readonly timestamp: string;
  /**
   * The mentions in the text. `@username` or `@all` is not a mention if it follows an ASCII
   * letter or digit, is inside code (matching backticks or a closed code fence), or is part of a
   * URL, an email address or a package name such as `@scope/package`.
   */
  readonly mentions?: readonly Mention[];
  /**
   * The `@handle` and `@here` mentions in the text. `@handle` mentions the user group's members
   * in the room, and `@here` the online members, both as of sending and under the size limit of
   * `@all`. A member named `here` takes precedence. A guest's `@handle` is plain text.
   */
  readonly groupMentions?: readonly GroupMention[];
  /** At most 10, and the files that `blocks` show. */
  readonly files?: readonly Attachment[];
  /** The interactive buttons shown below the message. */
  readonly buttons?: readonly MessageButton[];
  /**
   * The layout of a message that was written in Slack's Block Kit. A client that supports it
   * shows it in place of `content` and `buttons`. Absent if `content` looks the same.
   */
  readonly blocks?: readonly Block[];
  readonly poll?: Poll;
  readonly confirmations?: Confirmations;
  readonly request?: MessageRequest;
  readonly note?: MessageNote;
  readonly forwarded?: Forwarded;
  /**
   * Previews of the first three links of a `text` message, in order, if the `link_previews`
   * setting is on. The server adds them in a later change and updates them after an edit. Links
   * that could not be fetched are omitted. Display all fields as plain text.
   */
  readonly links?: readonly LinkPreview[];
  readonly call?: CallSummary;
  /**
   * Your application's own JSON object, of at most 4,096 bytes and 16 levels. The server does
   * not interpret it, and the clients do not convert its keys.
   */
  readonly data?: Readonly<Record<string, unknown>>;
  /** True while `content` is the placeholder of a streamed answer. */
  readonly streaming?: boolean;
  /** True if the server ended a streamed answer before the bot finished it. */
  readonly interrupted?: boolean;
  /**
   * The revision of the message's latest change. Absent if it has never changed, which counts as
   * 0. Of two versions of a message, the one with the higher `rev` is current.
   */
  readonly rev?: number;
  readonly editedAt?: string;
  readonly pinnedAt?: string;
  /** The reactions, in order of first use. */
  readonly reactions?: readonly Reaction[];
  /** A summary of the replies in this message's thread, excluding deleted replies. */
  readonly replies?: Replies;
}

/**
 * A button below a message of a bot or webhook. The server reports presses to that
 * integration.
 */
export interface MessageButton {
  /** The button ID, which must be unique within the message. */
  readonly id: string;
  readonly label: string;
  readonly style?: "primary" | "danger";
}

/** Whether a user was notified of a message, and why. */
export interface MessageDelivery {
  readonly roomId: string;
  /** Absent for a room without a name. */
  readonly roomName?: string;
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly seq: number;
  readonly authorId: string;
  readonly storedAt: string;
  /** Whether the user has read the message by now. */
  readonly read: boolean;
  /**
   * The result, or the rule that suppressed the notification when the message was stored.
   * docs/admin/troubleshooting.md explains each value. Treat other values as `unknown`.
   */
  readonly status: "sent" | "failed" | "pending" | "quiet_hours" | "cancelled" | "expired" | "shown" | "read" | "no_device" | "own_message" | "not_member" | "imported" | "silent" | "deleted" | "blocked" | "muted" | "room_off" | "notifications_off" | "mentions_only" | "thread_not_followed" | "too_old" | "unknown";
  /** The planned end of the pause that caused the status `notifications_off`. */
  readonly pausedUntil?: string;
  readonly devices: readonly DeviceDelivery[];
}

export interface MessageList {
  /**
   * Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at
   * least one message.
   */
  readonly messages: readonly Message[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** Present if the message is a shared note. */
export interface MessageNote {
  /** The user who last edited the note. */
  readonly editorId?: string;
}

/** Messages in ascending order of `seq`. `hasMore` refers to the requested direction. */
export interface MessagePage {
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  /**
   * The room revision that these messages reflect. A client that combines several pages must
   * track changes from the lowest `rev`.
   */
  readonly rev?: number;
  /** Whether older messages exist. Present with `around_seq`. */
  readonly hasBefore?: boolean;
  /** Whether newer messages exist. Present with `around_seq`. */
  readonly hasAfter?: boolean;
  /** The parts that `include` requested. */
  readonly included?: HistoryParts;
}

/** A reported message in the moderation queue. */
export interface MessageReport {
  readonly reportId: string;
  readonly roomId: string;
  /** Absent if the room has no name. */
  readonly roomName?: string;
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly seq: number;
  /**
   * The text when it was reported. It survives edits and deletion. It becomes `—` when retention
   * removes the message or the author's account is deleted with `messages=delete`.
   */
  readonly content: string;
  /**
   * The whole message when it was reported. Absent if `content` is erased, and in reports made
   * with 0.3.0.
   */
  readonly message?: Message;
  /** The reactions, confirmations and named votes at that time. Absent if there were none. */
  readonly responses?: readonly MessageResponse[];
  readonly authorId: string;
  readonly reporterId: string;
  readonly reason: string;
  readonly state: ReportState;
  readonly createdAt: string;
}

/** The task or approval that a message asks for. */
export interface MessageRequest {
  readonly kind: RequestKind;
  readonly status: RequestStatus;
  readonly requesterId: string;
  readonly assignees: readonly RequestAssignee[];
  /** Present if every assignee must respond. */
  readonly needsAll?: true;
  /** The due day, such as `2027-01-31`, which is the same in every time zone. */
  readonly dueDate?: string;
  readonly dueAt?: string;
}

export interface MessageResponse {
  readonly userId: string;
  readonly type: "reaction" | "vote" | "confirmation";
  /** Only for a reaction. */
  readonly reaction?: string;
  /** The options of a vote, numbered from 0. */
  readonly options?: readonly number[];
}

/** The state of each server process, and recent samples aggregated over all processes. */
export interface Metrics {
  readonly timestamp: string;
  /** The duration of one sample. */
  readonly intervalMs: number;
  readonly processes: readonly ProcessMetrics[];
  /** Oldest first; covers at most the last 15 minutes. */
  readonly samples: readonly MetricsSample[];
}

/**
 * One interval, aggregated over all processes. The keys of `refused` are error codes, which
 * keep their underscores.
 */
export interface MetricsSample {
  readonly timestamp: string;
  readonly intervalMs: number;
  readonly accepted: number;
  readonly stored: number;
  readonly duplicate: number;
  /** The number of message copies queued for recipients' connections. */
  readonly delivered: number;
  readonly parked: number;
  readonly slowCloses: number;
  readonly reconciled: number;
  readonly refused: Readonly<Record<string, number>>;
  readonly connections: number;
  readonly outboxBytes: number;
  /** The number of messages that are accepted but not yet durable. */
  readonly windowDepth: number;
  /** The number of messages that are durable but not yet committed to the message store. */
  readonly queueDepth: number;
  readonly queueOldestMs: number;
  readonly ingestToAck: LatencyPercentiles | null;
  readonly ackToCommit: LatencyPercentiles | null;
  readonly commitToDelivery: LatencyPercentiles | null;
  readonly commit: LatencyPercentiles | null;
  /** The mean number of messages per database transaction. */
  readonly batchMean: number;
  /** The mean number of messages per batch written to the ingest log. */
  readonly frameMean: number;
}

/** The models that a user may use. A room can still forbid them. */
export interface ModelAccess {
  /** The model for translations and summaries. */
  readonly chat?: ModelHost;
  /** The model for transcripts. */
  readonly speech?: ModelHost;
}

export interface ModelHost {
  /** The host name or IP address that receives the content. */
  readonly host: string;
}

export interface ModelTestResult {
  /** Whether all steps succeeded. */
  readonly ok: boolean;
  /** Ends with the first step that failed. */
  readonly steps: readonly {
    readonly name: "connect" | "credentials" | "model" | "schema" | "speech" | "context";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk that `detail` describes. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

export interface NewApiKey {
  /** Unique among the active keys. `configured` is reserved. */
  readonly name: string;
  /** The default is all three. */
  readonly rights?: readonly ApiKeyRight[] | undefined;
  /**
   * The lifetime in seconds. `api-keys.max-lifetime` is the default and the limit. Without
   * either, the key does not expire.
   */
  readonly expiresIn?: number | undefined;
}

/** `username` and `displayName` are required unless `manifest` is set. */
export interface NewBot {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName: string;
  readonly url?: string | undefined;
  /** The bot's rights. Defaults to both `read` and `write`. */
  readonly rights?: readonly AnyBotPermission[] | undefined;
  /**
   * Narrower rights in the Slack-compatible API: `list_users`, `list_channels`, `join_channels`,
   * `start_direct`, `pin` and `post_public`. A later release can add values. A bot without any
   * omits the field.
   */
  readonly extraRights?: readonly string[] | undefined;
  readonly features?: BotFeatures | undefined;
  /**
   * A Slack app manifest in JSON or YAML. It supplies each field that the request omits, but
   * never changes a username.
   */
  readonly manifest?: string | undefined;
  readonly commands?: readonly BotCommand[] | undefined;
  /** Default: `kodama`. */
  readonly protocol?: BotProtocol | undefined;
}

export interface NewEphemeralMessage {
  /** The recipient. */
  readonly userId: string;
  /** Markdown of up to 32 KiB. */
  readonly content: string;
  /** The root message of the thread in which the message is shown. */
  readonly threadSeq?: number | undefined;
  readonly buttons?: readonly MessageButton[] | undefined;
}

export interface NewGroup {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly handle: string;
  readonly name: string;
  /** The rooms to add the members to. */
  readonly roomIds?: readonly string[] | undefined;
}

/** A new invitation. The code and the link are returned only once. */
export interface NewInvite extends Invite {
  readonly code: string;
  /**
   * The invitation link, which opens the web app. It is based on `http.public-url` or, if that
   * is not set, on the address that the caller used to reach the server.
   */
  readonly url: string;
}

export interface NewMessage extends Placement, SendExtras {
  /**
   * A client-generated UUID in canonical text form, used as an idempotency key. Together with
   * the room and sender, it identifies a message. The reply to a `send` frame echoes it
   * unchanged. In messages, it is lowercase.
   */
  readonly clientId: string;
  /**
   * The message content, with the same rules as in `Message`. Can be omitted or empty with
   * `fileIds` or `forward`.
   */
  readonly content: string;
  /**
   * The files to attach. The caller must have uploaded them to this room, and they must not be
   * attached to another message. Without `content`, the message has the type `file`, and the
   * file names are used as its text.
   */
  readonly fileIds?: readonly string[] | undefined;
  /**
   * The content type, for clients to interpret. Applications can define their own types.
   * `deleted` and `file` are reserved for the server and cannot be sent. A type in the setting
   * `backend.message-types` needs an API key with the `manage` right.
   */
  readonly messageType?: string | undefined;
  /** Interactive buttons. Only bots can send them. The bot receives a callback for each press. */
  readonly buttons?: readonly MessageButton[] | undefined;
}

/**
 * Adds a poll to a `text` message, whose `content` is the question. The options cannot be
 * changed later.
 */
export interface NewPoll {
  readonly options: readonly string[];
  /** Whether a user can choose several options. */
  readonly multiple?: boolean | undefined;
  /** Whether to hide who voted for which option. */
  readonly anonymous?: boolean | undefined;
}

export interface NewRoom {
  readonly roomType: RoomType;
  /** The room name. It follows the same rules as a display name. */
  readonly name?: string | undefined;
  /** The members besides the caller; exactly one for a direct room. */
  readonly memberIds?: readonly string[] | undefined;
  /**
   * Your application's own ID for the resource. If a resource already has this ID, it is
   * returned with its name and `data` updated, and no duplicate is created.
   */
  readonly externalId?: string | undefined;
  /** Whether a new group is a managed room, which never changes. */
  readonly managed?: boolean | undefined;
  /** Replaces the application data. An empty object removes it. Only for groups and channels. */
  readonly data?: Readonly<Record<string, unknown>> | undefined;
  /** The external IDs of further members, who follow those of `memberIds`. */
  readonly memberExternalIds?: readonly string[] | undefined;
}

export interface NewScheduledMessage extends NewMessage {
  /** A room ID. A backend can also send `external:` and the room's external ID. */
  readonly roomId: string;
  /** A future time within one year. Required unless `repeat` is present. */
  readonly sendAt?: string | undefined;
  readonly repeat?: RepeatRule | undefined;
}

/** The fields have the same meaning as when sending a message. */
export interface NewStream extends Placement {
  /**
   * A client-generated UUID in canonical text form, used as an idempotency key. Together with
   * the room and sender, it identifies a message. The reply to a `send` frame echoes it
   * unchanged. In messages, it is lowercase.
   */
  readonly clientId: string;
}

export interface NoteVersion {
  /** The `rev` of the message when this version was stored. */
  readonly rev: number;
  readonly editorId: string;
  readonly editedAt: string;
  readonly content: string;
}

export interface NoteVersions {
  readonly versions: readonly NoteVersion[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/**
 * The notification level. `mentions` covers direct messages and messages that contain
 * `@username` or `@all`, ignoring case and character width. The longest matching username of a
 * member is used. In a room with more than 500 other members, `@all` counts only when a room
 * admin sends it.
 */
export type NotificationLevel = "all" | "mentions" | "none";

export interface NotificationSettings {
  readonly level: NotificationLevel;
  /** Absent if there are none. To change it, use `PUT /users/me/notifications/keywords`. */
  readonly keywords?: readonly string[] | undefined;
  /**
   * Absent unless notifications are paused. To change it, use `PUT
   * /users/me/notifications/pause`.
   */
  readonly pausedUntil?: string | undefined;
  /**
   * Absent until it is set, which means `all`. To change it, use `PUT
   * /users/me/notifications/large-channels`.
   */
  readonly largeChannelLevel?: LargeChannelLevel | undefined;
  /**
   * A daily period without notifications. When it ends, the server sends notifications for
   * messages that are still unread.
   */
  readonly quietHours?: {
    readonly from: string;
    /** The end time. If it is not later than `from`, it falls on the next day. */
    readonly to: string;
    /** An IANA time zone. */
    readonly timeZone: string;
    /** Days of the week that are also quiet from midnight to midnight, where 1 is Monday. */
    readonly days?: readonly number[] | null | undefined;
  } | null | undefined;
}

/** An outgoing webhook, as room admins see it. */
export interface OutgoingWebhook extends OutgoingWebhookSummary {
  readonly url: string;
  /** Why the last delivery failed. Absent after a successful delivery. */
  readonly error?: string;
  /** The number of events that were skipped after a day of retries. */
  readonly untold: number;
}

/** An outgoing webhook, as every member of the room sees it. */
export interface OutgoingWebhookSummary {
  readonly listenerId: string;
  /** The owner, who created the webhook or last confirmed it. */
  readonly userId: string;
  readonly createdAt: string;
  /**
   * Why an outgoing webhook is paused until a room admin confirms it. Absent while it is active.
   * Later versions may add reasons.
   *
   * - `owner_lost_access`: its owner left the room, was removed from it, lost the room admin
   * role, became a guest, or was deactivated or deleted.
   * - `gone`: the receiver returned 410.
   */
  readonly paused?: "owner_lost_access" | "gone" | (string & {});
}

export interface OwnedRoom {
  readonly roomId: string;
  /** Absent if the room has no name. */
  readonly name?: string;
}

export interface OwnedRoomList {
  readonly rooms: readonly OwnedRoom[];
}

export interface Passkey {
  readonly passkeyId: string;
  /** The `User-Agent` of the client that created the passkey. */
  readonly client: string;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** The WebAuthn options for creating or using a passkey. */
export interface PasskeyOptions {
  /** The WebAuthn options as JSON. */
  readonly options: string;
  /** Valid for one use within ten minutes. */
  readonly ticket: string;
}

export interface PasskeyRegistration extends PasskeyResponse {
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId?: string | undefined;
  /** An invitation code. */
  readonly invite?: string | undefined;
  /**
   * The code from the setup link that a server without an administrator logs at startup.
   * Creating the first administrator requires it, unless the request has an API key with the
   * `manage` right, or comes directly from the server's own machine: from loopback, addressed to
   * `localhost` or a loopback address, without forwarding headers and without a foreign
   * `Origin`. A missing, wrong or used code returns 403 with the reason `setupCode`.
   */
  readonly setupCode?: string | undefined;
}

/** The browser's WebAuthn response, with the ticket of the request. */
export interface PasskeyResponse {
  readonly ticket: string;
  /** The WebAuthn credential from the browser, serialized as JSON. */
  readonly credential: string;
}

/** The user of a new account that signs in with a passkey. */
export interface PasskeyUser {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /** An invitation code. */
  readonly invite?: string | undefined;
  /**
   * The code from the setup link that a server without an administrator logs at startup.
   * Creating the first administrator requires it, unless the request has an API key with the
   * `manage` right, or comes directly from the server's own machine: from loopback, addressed to
   * `localhost` or a loopback address, without forwarding headers and without a foreign
   * `Origin`. A missing, wrong or used code returns 403 with the reason `setupCode`.
   */
  readonly setupCode?: string | undefined;
}

/** A new password, with the reset code from an administrator. */
export interface PasswordReset {
  readonly code: string;
  /**
   * Normalized with the OpaqueString profile of RFC 8265 before it is measured or compared.
   * Composed and decomposed characters such as ü are equivalent, and so are all space
   * characters. Case and character width are significant.
   */
  readonly password: string;
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId?: string | undefined;
}

/** The optional fields that relate a message to a quote or a thread, or make it silent. */
export interface Placement {
  /** The `seq` of the quoted message in this room. */
  readonly quoteSeq?: number | undefined;
  /** The `seq` of the root message of the thread to reply in, or of any reply in that thread. */
  readonly threadSeq?: number | undefined;
  /** Whether a thread reply also appears in the room's main timeline. */
  readonly inRoom?: boolean | undefined;
  /** If true, the message is silent: it does not count as unread and triggers no notification. */
  readonly quiet?: boolean | undefined;
}

export interface Poll {
  readonly options: readonly PollOption[];
  /** Present if a user can choose several options. */
  readonly multiple?: boolean | undefined;
  /** Present if the voters are hidden. */
  readonly anonymous?: boolean | undefined;
  /** Present if voting has ended. */
  readonly closed?: boolean;
}

export interface PollOption {
  readonly text: string;
  readonly count: number;
  /** The last three voters, most recent first. Absent in an anonymous poll. */
  readonly userIds?: readonly string[];
  /**
   * Whether the caller chose this option. If a WebSocket frame omits it, keep the previous
   * value. False for an anonymous vote that this credential may not see.
   */
  readonly mine?: boolean;
}

/**
 * `admins` makes this an announcement room: a member's message returns 403, except a thread
 * reply without `inRoom`. Members can still react, vote and confirm. Room admins and incoming
 * webhooks are exempt. The default is `members`.
 */
export type PostsFrom = "members" | "admins";

export interface ProcessMetrics {
  readonly processId: string;
  readonly host: string;
  readonly roles: readonly ("gateway" | "api" | "worker" | (string & {}))[];
  readonly version: string;
  readonly ready: boolean;
  /** The unavailable dependencies, as reported by `/health/ready`. */
  readonly failing: readonly string[];
  readonly startedAt: string;
  readonly seenAt: string;
  readonly connections: number;
  /** The number of rooms with a connection on this process. */
  readonly rooms: number;
  readonly outboxBytes: number;
  /** The number of ingest log partitions that this process consumes. */
  readonly partitions: number;
  /** CPU usage as a fraction of the whole machine. */
  readonly cpu: number;
  readonly heapUsedBytes: number;
  readonly heapMaxBytes: number;
  /** Free space on the data directory's disk. Null in a cluster, where processes store no data. */
  readonly diskFreeBytes: number | null;
  readonly diskTotalBytes: number | null;
  /** When the TLS certificate expires. Null if the port does not use TLS. */
  readonly certificateEndsAt: string | null;
  /**
   * When certificate renewal becomes overdue: a quarter of the certificate's lifetime before it
   * expires, but at most 30 days before. Absent if the port does not use TLS.
   */
  readonly certificateOverdueAt?: string;
  /**
   * When the latest backup in `backup.dir` was created. Null if there is no backup or
   * `backup.dir` is not set.
   */
  readonly backupAt: string | null;
  /**
   * When the oldest remaining backup was created. Backups can still contain data that was
   * deleted after this time.
   */
  readonly oldestBackupAt: string | null;
  /**
   * The retention period of backups (`backup.keep`), in seconds. Absent unless the server
   * schedules its own backups.
   */
  readonly backupKeepS?: number;
}

/** Absent fields are unchanged. `null` clears `status` and `workingHours`. */
export interface ProfileChange extends ProfileDetailsChange {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username?: string | undefined;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /** An empty string clears the field. */
  readonly reading?: string | undefined;
  /** An empty object clears the status. */
  readonly status?: UserStatus | null | undefined;
  /** Either all four fields, or an empty object to remove the working hours. */
  readonly workingHours?: WorkingHours | null | undefined;
}

/** Absent fields are unchanged, and an empty string clears a field. */
export interface ProfileDetailsChange {
  /** An empty string clears it. */
  readonly jobTitle?: string | undefined;
  /** An empty string clears it. */
  readonly department?: string | undefined;
  /** An empty string clears it. */
  readonly phone?: string | undefined;
}

/** The parameters of the identity provider's redirect, plus the ticket. */
export interface ProviderCallback {
  readonly ticket: string;
  readonly state: string;
  readonly code: string;
  /** The `iss` parameter from the provider's redirect, if present (RFC 9207). */
  readonly issuer?: string | undefined;
}

export interface ProviderRedirect {
  readonly url: string;
  /** Valid for one use within ten minutes. */
  readonly ticket: string;
}

export interface PushCapabilities {
  readonly kinds: readonly PushKind[];
  /** The `applicationServerKey` for `PushManager.subscribe`, in base64url. */
  readonly vapidPublicKey: string;
}

/**
 * The push service:
 *
 * - `webpush`: Web Push in a browser.
 * - `fcm`: Firebase Cloud Messaging.
 * - `apns`: Apple Push Notification service.
 * - `webhook`: the operator's own relay server.
 * - `log`: the server log.
 */
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";

/** A push subscription for a device. */
export interface PushRequest {
  readonly kind: PushKind;
  /**
   * For `webpush`, the browser's `PushSubscription` as JSON. For `fcm`, `apns` and `webhook`,
   * the device token, up to 2,048 ASCII characters. Not required for `log`.
   */
  readonly subscription?: PushSubscriptionJSON | { readonly token: string; readonly payload?: "notification" | "data" | undefined } | undefined;
  /**
   * The language of server-generated text in notifications. A BCP 47 tag. The server uses its
   * closest variant, and rejects a language that it lacks.
   */
  readonly language?: string | undefined;
}

export interface Reaction {
  /**
   * One emoji or a word, without whitespace, control characters or `/`. Variation selectors are
   * ignored when comparing emoji.
   */
  readonly reaction: string;
  readonly count: number;
  /** The last three users who reacted, most recent first. */
  readonly userIds: readonly string[];
  /**
   * Whether the caller added this reaction. On the WebSocket, a `message` frame includes the
   * field only for users who have reacted to the message, and a pushed `changes` frame only for
   * users whose own reactions changed. If a frame omits it, keep the previous value, or assume
   * `false` for a new reaction.
   */
  readonly mine?: boolean;
}

/** The users who reacted. `nextCursor` continues the list of the requested reaction. */
export interface ReactorPage {
  readonly reactions: readonly {
    /**
     * One emoji or a word, without whitespace, control characters or `/`. Variation selectors are
     * ignored when comparing emoji.
     */
    readonly reaction: string;
    readonly count: number;
    readonly userIds: readonly string[];
  }[];
  /** The cursor for the next page of a single reaction. Absent on the last page. */
  readonly nextCursor?: string;
}

export interface ReadPositionList<Room = Omit<ReadPositions, "allThreads" | "allMentions">> {
  /**
   * Distinct rooms, with at most 10,000 threads and 20,000 mentions in total. An absent field
   * changes nothing.
   */
  readonly rooms: readonly Room[];
}

/** Read markers and mentions in one room. An absent part stays unchanged. */
export interface ReadPositions {
  /** A room ID. A backend can also send `external:` and the room's external ID. */
  readonly roomId: string;
  /** The room's read marker. */
  readonly seq?: number;
  /** The read markers of followed threads. */
  readonly threads?: readonly {
    /**
     * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
     * before the first message.
     */
    readonly threadSeq: number;
    /** The thread's read marker. */
    readonly seq: number;
  }[];
  /** The `seq` of each message that mentions the caller. */
  readonly mentions?: readonly number[];
  /** Also marks all followed threads as read up to `seq`, which is then required. */
  readonly allThreads?: boolean;
  /** Also marks all mentions up to `seq` as read, except those that a later edit added. */
  readonly allMentions?: boolean;
}

/** `count` is the total on all pages. */
export interface ReaderPage {
  readonly users: readonly User[];
  /** The total on all pages. */
  readonly count: number;
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

export interface Registration extends Credentials {
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /** An invitation code. */
  readonly invite?: string | undefined;
  /**
   * The code from the setup link that a server without an administrator logs at startup.
   * Creating the first administrator requires it, unless the request has an API key with the
   * `manage` right, or comes directly from the server's own machine: from loopback, addressed to
   * `localhost` or a loopback address, without forwarding headers and without a foreign
   * `Origin`. A missing, wrong or used code returns 403 with the reason `setupCode`.
   */
  readonly setupCode?: string | undefined;
}

export interface RemindedUsers {
  /** The number of users who are reminded. */
  readonly count: number;
}

export interface RepeatPreview {
  readonly repeat: RepeatRule;
  readonly next: readonly string[];
}

/**
 * When a series sends. Working days are Monday to Friday, except the dates of the setting
 * `calendar.days-off`. A field that does not apply to the `kind` is invalid. Responses include
 * the defaults.
 */
export interface RepeatRule {
  readonly kind: "working_days" | "weekly" | "monthly_date" | "monthly_weekday" | "last_working_day";
  /**
   * The days of the week, from 1 (Monday) to 7 (Sunday). Required for `weekly`.
   * `monthly_weekday` requires exactly one.
   */
  readonly days?: readonly number[];
  /** For `weekly`, 1 by default. Weeks start on Monday, and are counted from that of `startDate`. */
  readonly intervalWeeks?: number;
  /** Required for `monthly_date`. A shorter month uses its last day. */
  readonly dayOfMonth?: number;
  /**
   * Required for `monthly_weekday`: 1 to 4 for the first to fourth such day of the month, or -1
   * for the last.
   */
  readonly weekOfMonth?: number;
  /**
   * The local time, such as `09:30`. If daylight saving time skips it, it moves forward by the
   * length of the gap. If it occurs twice, the first counts.
   */
  readonly time: string;
  /** An IANA time zone such as `Asia/Tokyo`. */
  readonly timeZone: string;
  /** The first date that can match. The default is the rule's next date. */
  readonly startDate?: string;
  /**
   * What happens to an occurrence on a day off, or on a Saturday or Sunday that is not in
   * `days`. `previous` moves it to the previous working day, and is the default for monthly
   * kinds. `skip` is the default for `weekly`. `working_days` always skips, and
   * `last_working_day` always moves.
   */
  readonly onDayOff?: "skip" | "previous" | "send";
}

/** A summary of the replies in this message's thread, excluding deleted replies. */
export interface Replies {
  readonly count: number;
  readonly lastSeq: number;
  readonly lastAt: string;
  /** The last three users who replied, most recent first. */
  readonly userIds: readonly string[];
}

export interface ReportPage {
  readonly reports: readonly MessageReport[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

export type ReportState = "open" | "closed";

export interface RequestAssignee {
  readonly userId: string;
  readonly status: RequestStatus;
  readonly respondedAt?: string;
}

/** A task or an approval to create. */
export interface RequestInput {
  readonly kind: RequestKind;
  /** Members of the room. */
  readonly assigneeIds: readonly string[];
  /**
   * Whether every assignee must finish a task. By default one is enough. An approval always
   * needs every assignee.
   */
  readonly needsAll?: boolean | undefined;
  /**
   * The due day, such as `2027-01-31`, which is the same in every time zone. Cannot be combined
   * with `dueAt`.
   */
  readonly dueDate?: string | undefined;
  /** The due time. */
  readonly dueAt?: string | undefined;
}

export type RequestKind = "task" | "approval";

export interface RequestList {
  /** The tasks, approvals and confirmation requests that wait for the caller's response. */
  readonly owed: readonly Message[];
  /**
   * The caller's own unfinished requests. A room's owner also gets the returned requests whose
   * requester is gone.
   */
  readonly awaited: readonly Message[];
  /** Whether a list was cut off because of its length or size. */
  readonly hasMore: boolean;
}

export interface RequestPage {
  readonly messages: readonly Message[];
  /** Absent on the last page. */
  readonly nextCursor?: string;
}

/** An assignee's response. An approval requires `content`. */
export interface RequestResponse {
  /** `done` or `open` for a task, and `approved` or `declined` for an approval. */
  readonly status: "done" | "open" | "approved" | "declined";
  /**
   * The message's `content` that the user saw. If the message now has another text, the response
   * is 409 `changed`.
   */
  readonly content?: string | undefined;
}

/**
 * A task ends as `done`, and an approval as `approved` or `declined`. `returned` means that an
 * assignee left the room or lost the account, and the requester must reassign the request.
 */
export type RequestStatus = "open" | "done" | "approved" | "declined" | "returned";

/** A single-use password reset link. */
export interface ResetLink {
  readonly code: string;
  /**
   * The password reset link, which opens the web app. Its base URL is the same as for invitation
   * links.
   */
  readonly url: string;
  readonly expiresAt: string;
  /** The address that a separate link was emailed to. Absent if no email was sent. */
  readonly sentTo?: string;
}

/** The message retention of a room, in days; 0 means forever. */
export interface Retention {
  /** The room's retention period in days. 0 keeps messages forever. */
  readonly retentionDays: number;
  /** The default retention period in days for rooms without their own policy. */
  readonly serverRetentionDays: number;
  /** Whether the room overrides the server default. */
  readonly own: boolean;
  /** Whether the caller can change the room's retention policy. */
  readonly mayChange: boolean;
}

/** A member's role in a room, from least to most privileged. */
export type Role = "member" | "admin" | "owner";

/** A room, as the caller sees it. */
export interface Room {
  /** The parts that the `include` parameter of `GET /rooms/{room_id}` requested. */
  readonly included?: {
    /** The body of `GET /threads?room_id=`. */
    readonly threads?: ThreadPage;
  };
  readonly roomId: string;
  readonly roomType: RoomType;
  /** The room name. Null for a direct room or an unnamed group. */
  readonly name: string | null;
  readonly membersCount: number;
  /** The `seq` of the latest message, or 0 if the room is empty. */
  readonly lastSeq: number;
  /** The `rev` of the latest message change, or 0 if there is none. */
  readonly lastRev: number;
  /** The `seq` of the last message that the caller has read. */
  readonly readSeq: number;
  /**
   * The number of unread messages after `readSeq`, excluding deleted messages and those that the
   * caller has sent since 0.4.0. The server recognizes the caller's messages among at least the
   * room's newest 1,000; with Cassandra, the caller's newest 100.
   */
  readonly unread: number;
  /** The latest message. Absent if there is none. */
  readonly lastMessage?: Message;
  /** The caller's role. Null if the caller is not a member of this channel. */
  readonly role: Role | null;
  readonly createdAt: string;
  /** Present if the room is archived (read-only). */
  readonly archived?: true;
  /**
   * Who can publish live events to the room. Defaults to members, or to room admins in a
   * channel.
   */
  readonly eventsFrom?: EventsFrom;
  /** The other user in a direct room. Absent for groups and channels. */
  readonly peer?: User;
  /**
   * The first 20 other members of a group message, by ID. Absent for other rooms, and without
   * the `read` right.
   */
  readonly peers?: readonly User[];
  /** Present for a room that began as a group message, and so has no owner. */
  readonly equalRights?: true;
  /** Present for a managed room. It has no owner, and members cannot change or leave it. */
  readonly managed?: true;
  /** The application's ID of a managed room. Absent for other rooms. */
  readonly externalId?: string;
  /** The application's data. Absent for non-members. */
  readonly data?: Readonly<Record<string, unknown>>;
  /** When slow mode lets the caller send again. Absent if there is no wait. */
  readonly slowModeUntil?: string;
  /**
   * The number of unread messages in the room and its threads in which another user mentions the
   * caller or `@all`. The count is capped at 100. This field, `mentions` and `unreadThreads` are
   * absent if the caller is not a member.
   */
  readonly unreadMentions?: number;
  /** The messages with unread mentions, newest first. Absent if there are none. */
  readonly mentions?: readonly UnreadMention[];
  /** The number of the room's threads that the caller follows and that have unread replies. */
  readonly unreadThreads?: number;
  readonly notificationSettings?: RoomNotificationSettings;
  /** The minimum seconds between a member's messages. Absent if slow mode is off. */
  readonly slowModeS?: number;
  /**
   * The room's own retention period; 0 keeps messages permanently. Absent if the server's
   * default applies, and for non-members.
   */
  readonly retentionDays?: number;
  /** Absent if the room has no topic. */
  readonly topic?: string;
  /** Present in an announcement room, where members can only react and reply in threads. */
  readonly postsFrom?: PostsFrom;
  /**
   * Present if members can pin messages, set the topic and add colleagues. An announcement room
   * or a managed room ignores it.
   */
  readonly membersManage?: true;
}

/** An email address that posts to a room. */
export interface RoomAddress {
  /** Also the ID of its incoming webhook. */
  readonly addressId: string;
  readonly roomId: string;
  /** Only in the list for administrators. */
  readonly roomName?: string;
  /** The name of the bot account that posts the emails. */
  readonly name: string;
  /**
   * The secret address. Present if a mailbox is configured and the caller may create webhooks in
   * the room.
   */
  readonly address?: string;
  /** The public address that an administrator has assigned. */
  readonly alias?: string;
  readonly createdAt: string;
}

export interface RoomAddressList {
  /** Whether a mailbox is configured. Without one, no address receives email. */
  readonly available: boolean;
  readonly addresses: readonly RoomAddress[];
}

export interface RoomAddressRequest {
  /** The name of the bot account that posts the emails. */
  readonly name: string;
}

/** A command that is available in a room. */
export interface RoomCommand extends BotCommand {
  /** The bot's user ID. */
  readonly userId: string;
}

/** A join, leave or rename in a room. Later servers may add kinds. */
export interface RoomEvent {
  /** A number that increases with each event in the room. */
  readonly number: number;
  /** The `seq` of the room's latest message when the event occurred, or 0 if the room was empty. */
  readonly afterSeq: number;
  readonly kind: "joined" | "left" | "renamed";
  /** The user who joined, left or renamed the room. */
  readonly userId: string;
  /** The user who added or removed the member. Absent if the member joined or left on their own. */
  readonly byUserId?: string;
  /** The room's new name. */
  readonly name?: string;
  readonly timestamp: string;
}

export interface RoomModel {
  /**
   * Whether the room's content may be sent to a model. Defaults to true, and to false in a
   * managed room.
   */
  readonly allowed: boolean;
}

export interface RoomNotificationSettings {
  /** The notification level for this room. Null uses the user's default. */
  readonly level?: NotificationLevel | null | undefined;
  /**
   * Mutes the room until this time. Messages sent before then never trigger a notification. Null
   * if the room is not muted.
   */
  readonly mutedUntil?: string | null | undefined;
}

/** Newest activity first. */
export interface RoomPage {
  readonly rooms: readonly Room[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

export type RoomType = "direct" | "group" | "channel";

export interface SavedMessage extends Message {
  /** When the reminder is due. */
  readonly remindAt?: string;
  /** When the last reminder was sent. Setting or removing `remindAt` clears it. */
  readonly remindedAt?: string;
  /**
   * The list is sorted by this number, highest first. `PUT /saved/{message_id}` accepts it to
   * undo a removal.
   */
  readonly position?: number;
}

export interface SavedMessageList {
  /** A page ends at 256 KiB or earlier but includes at least one message. */
  readonly messages: readonly SavedMessage[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** The result of a test of the virus scanner. */
export interface ScannerTestResult {
  /** Whether the scan succeeded. */
  readonly ok: boolean;
  /** What failed and what to check. Empty on success. */
  readonly detail: string;
  /**
   * Whether clamd reports files that exceed its limits (`AlertExceedsMax`), instead of passing
   * them.
   */
  readonly reportsLimits: boolean;
}

export interface ScheduledMessage extends NewMessage {
  readonly scheduledId: string;
  readonly roomId: string;
  /** For a series, the time of its next occurrence. */
  readonly sendAt: string;
  readonly repeat?: RepeatRule;
  /** The sender. Present for a series. */
  readonly userId?: string;
  /** The user who wrote a series whose `reason` is `author_left`. */
  readonly previousAuthorId?: string;
  /** Only a repeated `POST /scheduled` returns `sent` or `cancelled`. */
  readonly state: "waiting" | "failed" | "sent" | "cancelled";
  /**
   * The error code of a failed message, such as `not_found`, `not_allowed` or `blocked_word`, or
   * `imported` for a message from another server's export. A series has `author_left` or
   * `author_deleted` if it was handed over because its author left the room or lost the account.
   */
  readonly reason?: string;
}

export interface ScheduledMessagePage {
  readonly scheduled: readonly ScheduledMessage[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
}

/** Absent fields are unchanged. */
export interface ScheduledMessageUpdate {
  readonly content?: string | undefined;
  /** A future time within one year. A series does not accept a new one. */
  readonly sendAt?: string | undefined;
  /** Replaces the rule of a series. Invalid for other messages. */
  readonly repeat?: RepeatRule | undefined;
}

/** A message that matches a search query. */
export interface SearchResult extends Message {
  /**
   * The matching ranges in `content`, in ascending order and without overlaps. Offsets are in
   * Unicode code points, with an inclusive start and an exclusive end. Absent if nothing in
   * `content` matches.
   */
  readonly matches?: readonly MatchRange[];
  /** The attached files whose text matches. Only in `closeMatches`. */
  readonly fileMatches?: readonly FileMatch[];
  /**
   * The message in `context` without which this one would not match, such as the question that
   * it answers. Only in `closeMatches`.
   */
  readonly contextSeq?: number;
}

export interface SearchResultPage {
  /**
   * Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at
   * least one message.
   */
  readonly messages: readonly SearchResult[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
  /**
   * True while the search index is being built or lags so that results can be incomplete.
   * Otherwise absent.
   */
  readonly incomplete?: boolean;
  /**
   * Only with `close=true`. Messages that match the query approximately or by the text of a
   * file, best first whatever `sort` is. There are at most `limit`, and none is an exact match.
   * If the words are spread over a thread's first message and a reply, the reply is returned. If
   * `messages` has at least ten and there is a next page, only the text of files is searched.
   * Empty if the request has a `cursor`.
   */
  readonly closeMatches?: readonly SearchResult[];
  /**
   * Only with `close=true`. The first messages of the threads of the replies in `messages` and
   * `closeMatches`, with `matches` if they match. A deleted or expired first message is omitted.
   */
  readonly threads?: readonly SearchResult[];
  /**
   * The messages that a `contextSeq` in `closeMatches` refers to, with their `matches`. Each is
   * in the room of that match, and need not pass the query's filters. Absent if there are none.
   */
  readonly context?: readonly SearchResult[];
}

/** The caller's own account. */
export interface Self extends User {
  /**
   * The team setting. If false, a client must delete the messages that it has stored on the
   * device.
   */
  readonly offlineStorage?: boolean;
  /** The retention period of rooms that have none of their own. Absent if it is unlimited. */
  readonly serverRetentionDays?: number;
  /**
   * The message types that only the application's backend can send. Show them even if their
   * author is blocked. Absent if there are none.
   */
  readonly backendMessageTypes?: readonly string[];
  /**
   * The caller's permissions: any of `create_channels`, `invite_members`, `invite_guests`,
   * `export_rooms`, `add_webhooks`, `connect_assistants` and `use_model`. An operation returns
   * 403 `not_allowed` without its permission.
   */
  readonly permissions?: readonly string[];
  /** True for a user manager. Otherwise absent. */
  readonly userManager?: boolean;
  /** True for a managed user, who cannot edit their profile or open direct rooms. */
  readonly managed?: true;
  /** A phone number or an extension, in any format. */
  readonly phone?: string;
  /** Whether the user is a server administrator. */
  readonly admin?: boolean;
  readonly createdAt?: string;
}

/**
 * The optional fields that add a poll, a confirmation request, a forward, application data, a
 * task or an approval to an outgoing message, or make it a shared note.
 */
export interface SendExtras {
  /** The content is then the question. */
  readonly poll?: NewPoll | undefined;
  /** Whether to ask the members to confirm the message. It then has `confirmations`. */
  readonly confirm?: boolean | undefined;
  /**
   * The message to forward. It must be a `text` or `file` message that the sender can read.
   * Without `content`, the new message has the forwarded text, which mentions nobody. Forwarding
   * fails with `busy` while the database is unavailable.
   */
  readonly forward?: {
    /** A room ID. A backend can also send `external:` and the room's external ID. */
    readonly roomId: string;
    /**
     * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
     * before the first message.
     */
    readonly seq: number;
  } | undefined;
  /**
   * The application's data, which cannot be changed later. `content` remains the text for
   * search, notifications and other clients.
   */
  readonly data?: Readonly<Record<string, unknown>> | undefined;
  /**
   * Makes the message a task or an approval. Cannot be combined with `poll`, `confirm` or
   * `note`.
   */
  readonly request?: RequestInput | undefined;
  /**
   * Whether the message is a shared note, which other members can edit and which can have 32,768
   * bytes. Cannot be combined with `poll`, `confirm` or `request`.
   */
  readonly note?: boolean | undefined;
}

/** An entry in a room's file list. */
export interface SentFile extends Attachment {
  /** The `seq` of the message that the file is attached to. */
  readonly seq: number;
  readonly userId: string;
  readonly timestamp: string;
}

export interface ServerConfig {
  readonly settings: readonly ConfigSetting[];
  /** The value of `http.public-url`, if it is set. Email requires it. */
  readonly publicUrl?: string;
}

/** The server information that is available without authentication. */
export interface ServerInfo {
  /** The team name. */
  readonly name: string;
  /**
   * The registration policy: open to anyone, by invitation only, or closed. When registration is
   * closed, invitations cannot create accounts either.
   */
  readonly registration: "open" | "invite" | "closed";
  /** True if the server has no administrator yet. Otherwise absent. */
  readonly first?: boolean;
  /** True if this caller needs `setupCode` to create the first administrator. Otherwise absent. */
  readonly setupCodeRequired?: boolean;
  /** True if the server can send email. Otherwise absent. */
  readonly email?: boolean;
  /** True if users can start external meetings. Otherwise absent. */
  readonly meetings?: boolean;
  /**
   * The sample accounts, for `POST /auth/login`. Present only while the server runs with
   * `--demo`.
   */
  readonly demo?: DemoSignIn;
  /**
   * The part of the sign-in policy that a sign-in page needs. Absent if all of it has the
   * default values.
   */
  readonly signIn?: SignInOptions;
  /**
   * The email domains that can register through `POST /auth/register/email`. Absent if
   * registration does not require an email address.
   */
  readonly emailDomains?: readonly string[];
  /**
   * The settings that are fixed by the configuration file or environment and need not be chosen
   * during setup. Absent if there are none.
   */
  readonly fixed?: readonly string[];
}

export interface ServerSettings extends EditableSettings {
  /**
   * The settings that are fixed by the configuration file or environment and cannot be changed
   * through the API. Absent if there are none.
   */
  readonly fixed?: readonly string[];
}

/** An action that a bot offers everywhere (`global`) or for a message. */
export interface Shortcut {
  /** The bot. */
  readonly userId: string;
  /** The bot's display name. */
  readonly botName: string;
  readonly type: "global" | "message";
  readonly callbackId: string;
  readonly name: string;
  readonly description?: string;
}

export interface ShortcutRun {
  readonly callbackId: string;
  /**
   * The room of the message. For a global shortcut, the room that is open, which a menu in a
   * modal can preselect.
   */
  readonly roomId?: string | undefined;
  /** The message. Omit it for a global shortcut. */
  readonly seq?: number | undefined;
  /**
   * A random ID of the browser tab or other client. A modal that the bot opens in response
   * appears only there.
   */
  readonly tabId?: string | undefined;
}

/** A user's arrangement of the room list, shared by all of their devices. */
export interface SidebarLayout {
  /** The sidebar's revision. It starts at 0. */
  readonly rev: number;
  readonly sections: readonly SidebarSection[];
  /** The IDs of the favorite rooms. */
  readonly favorites: readonly string[];
}

export interface SidebarSection {
  readonly name: string;
  readonly roomIds: readonly string[];
  readonly collapsed?: boolean | undefined;
}

export interface SignInCode {
  readonly code: string;
  /** The web app's sign-in page, with the code in the fragment. */
  readonly url: string;
  /** Seconds until the code expires. */
  readonly expiresIn: number;
}

export interface SignInCodeAccount {
  readonly username: string;
  readonly displayName: string;
}

/**
 * The part of the sign-in policy that a sign-in page needs. Absent if all of it has the
 * default values.
 */
export interface SignInOptions {
  /** Whether single sign-on is required. */
  readonly ssoOnly: boolean;
  /** Whether guests can still use passwords and passkeys. */
  readonly exemptGuests: boolean;
  /** Whether every user of an identity provider can create an account. */
  readonly ssoRegistration: boolean;
  /** The minimum number of characters in a new password. */
  readonly minPasswordLength: number;
}

/** The users who would lose their last sign-in method. */
export interface SignInPreview {
  /** The number of users who cannot sign in until an administrator links them. */
  readonly lockedOut: number;
  /**
   * The number of users whom their first single sign-on links, if the provider sends a matching
   * address or ID.
   */
  readonly awaitingLink: number;
  /** Up to 1,000 of the users who are locked out, oldest first. */
  readonly users: readonly {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
  }[];
}

export interface Stats {
  readonly service: string;
  readonly version: string;
  readonly totalMessages: number;
  /** The number of rooms with at least one message. */
  readonly activeRooms: number;
  readonly onlineUsers: number;
  readonly connections: number;
  readonly timestamp: string;
}

export interface StoredFiles {
  readonly filesCount: number;
  /**
   * The total size in bytes. It excludes generated thumbnails and includes files under a legal
   * hold.
   */
  readonly filesBytes: number;
  /** The storage quota in bytes. Absent if unlimited. */
  readonly quota?: number;
}

/** Text to append to a stream. */
export interface StreamPiece {
  /** The length of the preceding text in UTF-16 code units. */
  readonly offset: number;
  /** It may start or end within a surrogate pair. An empty text keeps the stream open. */
  readonly text: string;
}

export interface StreamResult {
  /** The whole final text. The default is the appended text. */
  readonly content?: string | undefined;
  readonly buttons?: readonly MessageButton[] | undefined;
}

export interface StreamState {
  /** The text so far, or the final text once `streaming` is false. */
  readonly text: string;
  readonly streaming: boolean;
}

export interface Summary {
  readonly status: "done" | "pending";
  /** The end of the range, inclusive. */
  readonly upToSeq: number;
  /** The number of messages that the summary covers. */
  readonly messageCount: number;
  /** Whether the range exceeds a limit, so that its oldest messages are omitted. */
  readonly truncated: boolean;
  /** The estimated progress. Only while pending. */
  readonly percent?: number;
  /** Only when done. Empty if the range has no messages with text. */
  readonly points?: readonly SummaryPoint[];
}

export interface SummaryPoint {
  readonly kind: "point" | "decision" | "action";
  /**
   * One line of plain text. Do not render it as Markdown or HTML, and do not link addresses in
   * it. A URL, host name or email address that the messages do not contain is replaced with `…`.
   */
  readonly text: string;
  /** The messages that the point is based on, ascending. Each is one of the summarized messages. */
  readonly seqs: readonly number[];
}

export interface SummaryRequest {
  /** The language of the summary, as a BCP 47 tag. */
  readonly language: string;
  /** The first message of the thread to summarize. */
  readonly threadSeq?: number | undefined;
  /** Summarizes the room's messages after this one, such as the read position. */
  readonly afterSeq?: number | undefined;
  /** The end of the range, inclusive. The default is the room's newest message. */
  readonly upToSeq?: number | undefined;
}

export interface ThreadPage {
  readonly threads: readonly FollowedThread[];
  readonly nextCursor?: string;
}

/** The text that a speech model recognized in a voice message. Label it as made by a model. */
export interface Transcript {
  readonly status: "done" | "pending";
  /** Plain text, never Markdown. Empty if the model found no speech. Absent while pending. */
  readonly text?: string;
  /** The host of the model that made the transcript. Absent while pending. */
  readonly host?: string;
}

/** A model's translation of one message. Show the original of each text that is absent. */
export interface Translation {
  readonly seq: number;
  /** The `rev` of the message that was translated. Absent if it has never changed. */
  readonly rev?: number;
  /**
   * `same_language`: the message is in the reader's language, or has no words to translate.
   * `unfaithful`: the model changed, dropped or added code, a link, a mention or a number, or
   * dropped an emoji or most of the text. `pending`: repeat the request. `failed`: see `error`.
   */
  readonly status: "translated" | "same_language" | "unfaithful" | "pending" | "failed";
  /** The language of the original as a BCP 47 tag, according to the model. */
  readonly sourceLanguage?: string;
  /** The translation of the message's own text, in Markdown. */
  readonly content?: string;
  /** The message's `mentions`, with their ranges in the translated `content`. */
  readonly mentions?: readonly {
    /** The offset of the `@`, in Unicode code points. */
    readonly from: number;
    /** The offset just past the end of the name, in Unicode code points. */
    readonly to: number;
    /** The mentioned user. Absent for `@all`. */
    readonly userId?: string;
  }[];
  /**
   * The `@handle` and `@here` mentions in the text. `@handle` mentions the user group's members
   * in the room, and `@here` the online members, both as of sending and under the size limit of
   * `@all`. A member named `here` takes precedence. A guest's `@handle` is plain text.
   */
  readonly groupMentions?: readonly GroupMention[];
  /** The translation of `forwarded.content`, in Markdown. */
  readonly forwardedContent?: string;
  /** The texts of all poll options, in their order. */
  readonly pollOptions?: readonly string[];
  readonly error?: TranslationError;
}

/** The reason why a message could not be translated. */
export interface TranslationError {
  /** A human-readable explanation. */
  readonly error: string;
  /**
   * Distinguishes errors that share a `code`. Later releases may add values. If it is absent or
   * unknown, use the `code`.
   *
   * | Value | Meaning |
   * |---|---|
   * | `archived` | The room is archived. |
   * | `announcement` | Only room admins can post in the room. |
   * | `direct_room` | Direct rooms cannot be changed. |
   * | `managed` | Only the application's backend can change this room or account, write this
   * type of message, or change a message's `data`. |
   * | `check_rejected` | The application's backend rejected the message. The error text is its
   * reason. |
   * | `check_unavailable` | The application's backend could not check the message. Retry. |
   * | `data_changed` | The room's `data` differs from `expectedData`. |
   * | `blocked` | One user has blocked the other. |
   * | `blocked_word` | The text contains a blocked word. |
   * | `mention_limit` | The message mentions too many users. |
   * | `upgrading` | The feature is unavailable until all servers are upgraded. |
   * | `disk_full` | The server's disk is full. |
   * | `network_refused` | The client is outside the allowed networks. |
   * | `accountExists` | An account already has the verified or invited email address. |
   * | `setupCode` | Creating the first administrator requires a valid setup code. |
   * | `encoding` | A user list is not valid text in its character encoding. Set `encoding`. |
   * | `invalid_url` | The URL of a webhook or bot is not an HTTP or HTTPS URL with a host, or it
   * contains a username or password. |
   * | `bot_error` | The bot responded, but with an error status or an invalid body. |
   * | `file_type` | The file type is not allowed. |
   * | `malware` | The virus scanner found malware. |
   * | `encrypted_file` | The virus scanner cannot check the file, because it is encrypted. |
   * | `scan_limit` | The file exceeds the limits of the virus scanner. |
   * | `scanner_unavailable` | The virus scanner is unavailable. |
   * | `model_not_connected` | No model of the required kind is connected. |
   * | `model_not_allowed` | The user lacks the permission or is a guest, or the model is turned
   * off in the room. |
   * | `model_unavailable` | The model's server is unreachable or rejected the call. |
   * | `model_timeout` | The model did not respond in time. |
   * | `model_bad_answer` | The model's answer is unusable, or the input is too long for it. |
   * | `model_busy` | Too many requests are waiting for the model. Retry. |
   * | `model_daily_limit` | The user has reached `model.daily-limit`. |
   */
  readonly reason?: string;
}

export interface TranslationList {
  readonly translations: readonly Translation[];
}

export interface TranslationRequest {
  /** The reader's language as a BCP 47 tag, such as `en`, `ja` or `zh-Hant`. */
  readonly language: string;
  /** The sequence numbers of the messages. */
  readonly seqs: readonly number[];
}

/** The data for setting up an authenticator app. */
export interface TwoFactorSetup {
  /** The TOTP secret in Base32. */
  readonly secret: string;
  /** The `otpauth://` URI to show as a QR code. */
  readonly url: string;
  /** The ticket for `PUT /auth/two-factor`, valid for ten minutes. */
  readonly ticket: string;
}

/** Whether an account has two-factor authentication enabled. */
export interface TwoFactorStatus {
  /** Whether the caller has a password. Single sign-on users may not have one. */
  readonly password: boolean;
  /** True if the caller must use single sign-on. Otherwise absent. */
  readonly ssoOnly?: boolean;
  readonly on: boolean;
  /** The number of unused recovery codes. */
  readonly recoveryCodes: number;
}

/** A message that mentions the caller and that no client has reported as seen. */
export interface UnreadMention {
  /**
   * A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position
   * before the first message.
   */
  readonly seq: number;
  /** The author. May be absent for a message that Kodama 0.2.0 moved to Cassandra. */
  readonly userId?: string;
  /** The `seq` of the thread's root message, if the message is a reply. */
  readonly threadSeq?: number;
}

/** A method of the Slack API that a bot has called and that the server does not support. */
export interface UnsupportedSlackMethod {
  readonly userId: string;
  readonly method: string;
  readonly calls: number;
  readonly lastCalledAt: string;
}

/** One day in UTC. The sizes are absent before the server's first sample. */
export interface UsageDay {
  readonly date: string;
  readonly activeUsers: number;
  /** The messages sent on this day, even if they were deleted later. */
  readonly messages: number;
  /** The size of all uploaded files. Absent before the first sample. */
  readonly fileBytes?: number;
  /** The size of the PostgreSQL database. Absent before the first sample. */
  readonly databaseBytes?: number;
}

export interface UsageStatistics {
  /** Oldest first, ending today. */
  readonly days: readonly UsageDay[];
  /** The distinct active users of the period, without deleted users. */
  readonly activeUsers: number;
  /** False while messages remain to be counted, as after a large import. */
  readonly complete: boolean;
}

export interface User {
  readonly userId: string;
  /** The username. Empty only for a deleted user. */
  readonly username: string;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName: string;
  /** The phonetic spelling of the name in kana or Latin letters, used for searching and sorting. */
  readonly reading?: string;
  readonly jobTitle?: string;
  readonly department?: string;
  /**
   * The path of the user's avatar on this server, for use in an `img` element. Append
   * `?size=small` for lists. Absent if the user has no avatar.
   */
  readonly pictureUrl?: string;
  readonly status?: UserStatus;
  readonly workingHours?: WorkingHours;
  /** True for a bot. Otherwise absent. */
  readonly bot?: true;
  /** True for a deleted user. Otherwise absent. */
  readonly former?: boolean;
  /**
   * True if the account is deactivated and cannot read messages. Absent for active and deleted
   * users.
   */
  readonly deactivated?: boolean;
  /** True for a guest. Otherwise absent. */
  readonly guest?: true;
}

/** A user, as administrators see the account. */
export interface UserAccount extends User {
  readonly email?: string;
  /** A phone number or an extension, in any format. */
  readonly phone?: string;
  /** Whether the user is a server administrator. */
  readonly admin: boolean;
  /** Whether the user is deactivated. */
  readonly deactivated: boolean;
  /**
   * The sources of the deactivation, each `admin`, `cli`, `api_key`, `user_manager`, `scim`,
   * `ldap`, `expiry`, `import` or `unknown`. Absent for an active user.
   */
  readonly deactivatedBy?: readonly string[];
  /** True for a user manager. Otherwise absent. */
  readonly userManager?: boolean;
  /** When the user was last online, if known. */
  readonly lastSeen?: string;
  /** Whether the user has an authenticator app or a passkey. */
  readonly twoFactor?: boolean;
  /** The first that applies of `ldap`, `scim`, `sso` and `local`. */
  readonly source?: string;
  readonly createdAt: string;
  /** True for a managed user. It ends when the user stops being a guest. */
  readonly managed?: true;
  /** The application's ID of the user. */
  readonly externalId?: string;
  /**
   * Your application's own JSON object, of at most 4,096 bytes and 16 levels. The server does
   * not interpret it, and the clients do not convert its keys.
   */
  readonly data?: Readonly<Record<string, unknown>>;
  /** When the server deactivates the account. Absent if it has no end date. */
  readonly expiresAt?: string;
}

/** Absent fields are unchanged. */
export interface UserAccountChange extends ProfileDetailsChange {
  /**
   * Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a
   * letter or digit.
   */
  readonly username?: string | undefined;
  /**
   * Text with at least one visible character and no control characters. Leading and trailing
   * whitespace and bidirectional formatting characters are removed.
   */
  readonly displayName?: string | undefined;
  /** The user's email address. An empty string removes it. */
  readonly email?: string | undefined;
  readonly admin?: boolean | undefined;
  readonly deactivated?: boolean | undefined;
  /** Whether the user is a guest. A guest cannot be an administrator (422). */
  readonly guest?: boolean | undefined;
  /** Whether the user is a user manager. A user who becomes a guest loses the role. */
  readonly userManager?: boolean | undefined;
  /**
   * An RFC 3339 time. The server deactivates the account within 5 seconds of it. An empty string
   * removes the end date.
   */
  readonly expiresAt?: string | undefined;
  /** Replaces the application data. An empty object removes it. */
  readonly data?: Readonly<Record<string, unknown>> | undefined;
}

export interface UserAccountPage {
  readonly users: readonly UserAccount[];
  /** The cursor for the next page. Absent on the last page. */
  readonly nextCursor?: string;
  /** The number of matching users. Only on the first page. */
  readonly total?: number;
}

/** A bulk action for 1 to 100 users. `delete` keeps their messages. */
export interface UserAction {
  readonly action: "deactivate" | "reactivate" | "sign_out" | "set_role" | "delete";
  readonly userIds: readonly string[];
  /** Required for `set_role`. Other actions reject it. */
  readonly role?: AccountRole | undefined;
}

export interface UserActionResult {
  readonly userId: string;
  readonly ok: boolean;
  /** The error code of a rejection, such as `last_admin`. */
  readonly code?: string;
  /** The reason for a rejection. */
  readonly detail?: string;
}

/** A long-lived credential of a user, without its secret. */
export interface UserCredential {
  readonly credentialId: string;
  /**
   * The credential type: `session`, `accessToken`, `mcp_token`, `bot_token`, `invitation`,
   * `password_reset`, `incoming_webhook` or `outgoing_webhook`. Later versions may add more.
   */
  readonly kind: string;
  /**
   * The client of a session, the invited address, the host of an outgoing webhook, or the name
   * chosen at creation.
   */
  readonly name?: string;
  /** The room of a webhook. */
  readonly roomId?: string;
  /** The administrator who issued it for this user. */
  readonly issuedBy?: string;
  readonly createdAt: string;
  readonly expiresAt?: string;
  readonly lastUsedAt?: string;
}

export interface UserListEntry {
  /** The line number in the file. */
  readonly line: number;
  /** The name as it appears in the file. Can be empty. */
  readonly name: string;
  readonly email?: string;
  /**
   * Why this row should not be invited as a member. Absent if it can be. Invite a `guest` only
   * with a guest invitation, and a row with an `unknown_status` only after a review.
   */
  readonly leftOut?: "duplicate" | "deactivated" | "bot" | "bad_address" | "nobody" | "has_account" | "invited" | "guest" | "unknown_status";
  /** Present if the file marks the user as a guest. */
  readonly guest?: true;
  /**
   * The heading and text of the cell that leaves open whether the user is active, such as
   * `Status: On leave`.
   */
  readonly unknownStatus?: string;
}

/** The parsed entries of a user list, before any invitation is sent. */
export interface UserListPreview {
  /** The encoding used to read the file. If names look garbled, specify another encoding. */
  readonly encoding: ListEncoding;
  readonly people: readonly UserListEntry[];
}

/** A user's passkeys, as an administrator sees them. */
export interface UserPasskeys {
  readonly passkeys: readonly Passkey[];
  /** Whether the user also has an authenticator app. */
  readonly authenticatorApp: boolean;
}

export interface UserPresence {
  readonly userId: string;
  readonly status: "online" | "offline";
  /** When the user was last online, or null if unknown. */
  readonly lastSeen: string | null;
}

/** A user's complete profile. */
export interface UserProfile extends User {
  /** A phone number or an extension, in any format. */
  readonly phone?: string;
  /** The current UTC offset of the working hours, or else of the user's device, in seconds. */
  readonly utcOffsetS?: number;
  /**
   * The fields that LDAP or SCIM supplies, among `jobTitle`, `department` and `phone`. Only for
   * the user and for administrators.
   */
  readonly managedFields?: readonly string[];
}

/** A user's session on a device, browser or other client. */
export interface UserSession {
  readonly signInId: string;
  /**
   * A device identifier chosen by the client. It must be unique per user and contain no control
   * characters.
   */
  readonly deviceId: string;
  /** The client's `User-Agent`. Can be empty. */
  readonly client: string;
  /** The client's network, as used for rate limiting. Can be empty. */
  readonly address: string;
  readonly createdAt: string;
  /** When the session's refresh token was last exchanged. */
  readonly lastUsedAt: string;
  /** Whether the caller's access token belongs to this session. */
  readonly current: boolean;
}

/** The caller's private state. Each part is the response of its own endpoint. */
export interface UserState {
  /** The body of `GET /users/me`. */
  readonly self?: Self;
  /** The body of `GET /users/me/notifications`. */
  readonly notifications?: NotificationSettings;
  /** The body of `GET /drafts`. */
  readonly drafts?: DraftList;
  /** The body of `GET /users/me/sidebar`. */
  readonly sidebar?: SidebarLayout;
  /** The body of `GET /threads`. */
  readonly threads?: ThreadPage;
  /** The body of `GET /mentions`. */
  readonly mentions?: MessageList;
  /** The body of `GET /saved?limit=200`. */
  readonly saved?: SavedMessageList;
  /** The body of `GET /blocks`. */
  readonly blocks?: GroupMemberPage;
  /** The body of `GET /users/me/groups`. */
  readonly groups?: GroupPage;
  /** The body of `GET /scheduled?limit=200`. */
  readonly scheduled?: ScheduledMessagePage;
  /** The body of `GET /requests`. */
  readonly requests?: RequestList;
  /** The body of `GET /model`. */
  readonly model?: ModelAccess;
}

/** The user's custom status. It has an emoji, text or both. */
export interface UserStatus {
  /** A single emoji. */
  readonly emoji?: string;
  readonly text?: string;
  /** When the status expires, at most a year from now. If absent, the status does not expire. */
  readonly until?: string;
}

export interface ViewClosing {
  /** Closes all views of the modal. */
  readonly all?: boolean | undefined;
  readonly state?: BlockValues | undefined;
}

export interface ViewError {
  /** Absent if the error is about the whole view. */
  readonly controlId?: string;
  readonly message: string;
}

export interface ViewSubmission {
  /** The version that the user filled in. */
  readonly version: number;
  readonly state?: BlockValues | undefined;
}

export interface ViewSubmissionResult {
  /** Empty if the bot accepted the submission. */
  readonly errors: readonly ViewError[];
}

/** A page of the voters of one option. */
export interface VoterPage {
  readonly userIds: readonly string[];
  /** Absent on the last page. */
  readonly nextCursor?: string;
}

/** The user's working hours. */
export interface WorkingHours {
  /** The working days in ascending order, where 1 is Monday. */
  readonly days: readonly number[];
  /** The start time in `timeZone`, such as 09:00. */
  readonly from: string;
  /** The end time. If it is earlier than `from`, it falls on the next day. */
  readonly to: string;
  /** An IANA time zone, such as Asia/Tokyo. */
  readonly timeZone: string;
}
