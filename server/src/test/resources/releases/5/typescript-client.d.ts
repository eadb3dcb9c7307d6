// Everything that @kodama/client exported. Not exported are the declarations that others need.
// Without the deprecated names, which 0.6.0 removed because the manual showed them only as deprecated.
export interface AdminApi extends AdminUserMethods, AdminSignInMethods, AdminImportExportMethods, AdminInvitationMethods, AdminComplianceMethods {
}
export declare class AdminApi extends ApiBase {
    private constructor(...own: any[]);
    readonly rooms: AdminRoomsApi;
    readonly bots: AdminBotsApi;
    readonly apiKeys: AdminKeysApi;
    readonly groups: AdminGroupsApi;
    readonly reports: AdminReportsApi;
    readonly ldap: AdminLdapApi;
    readonly config: AdminConfigApi;
    files(options?: CallOptions): Promise<StoredFiles>;
    usage(days?: number, options?: CallOptions): Promise<UsageStatistics>;
    callRelay(options?: CallOptions): Promise<{
        readonly iceServers: IceServer[];
    }>;
    deliveries(userId: string, filter?: {
        readonly roomId?: string | undefined;
        readonly seq?: number | undefined;
    }, options?: CallOptions): Promise<readonly MessageDelivery[]>;
    settings(options?: CallOptions): Promise<ServerSettings>;
    changeSettings(change: Partial<EditableSettings>, options?: CallOptions): Promise<ServerSettings>;
    audit(range?: AuditRange, options?: CallOptions): Promise<AuditPage>;
    health(language?: string, options?: CallOptions): Promise<Health>;
    metrics(after?: string, options?: CallOptions): Promise<Metrics>;
    createRooms(rooms: readonly NewRoom[], options?: CallOptions): Promise<readonly string[]>;
    sendEvents(events: readonly NewEvent[], options?: CallOptions): Promise<void>;
}

export interface AuditRange extends PageRange {
    readonly userId?: string | undefined;
    readonly action?: string | undefined;
    readonly exclude?: readonly string[] | undefined;
    readonly roomId?: string | undefined;
    readonly since?: string | undefined;
    readonly until?: string | undefined;
}

export declare class AdminKeysApi extends ApiBase {
    list(options?: CallOptions): Promise<ApiKeyList>;
    create(key: NewApiKey, options?: CallOptions): Promise<CreatedApiKey>;
    revoke(keyId: string, options?: CallOptions): Promise<void>;
}

export declare class FilesApi extends ApiBase {
    send(roomId: string, file: Blob, options?: UploadOptions): Promise<Attachment>;
    giveUp(upload: string, options?: CallOptions): Promise<void>;
    uploaded(upload: string, options?: CallOptions): Promise<Attachment>;
    get(fileId: string, options?: DownloadOptions & {
        readonly preview?: number;
    }): Promise<Blob>;
    remove(fileId: string, options?: CallOptions): Promise<void>;
    links(fileIds: readonly string[], options?: PreviewOptions): Promise<readonly FileLink[]>;
    stored(options?: CallOptions): Promise<StoredFiles>;
    list(roomId: string, range?: PageRange, options?: PreviewOptions): Promise<FilePage>;
}

export declare class CallsApi extends ApiBase {
    get(roomId: string, options?: CallOptions): Promise<Call>;
    join(roomId: string, request: JoinCallRequest, options?: CallOptions): Promise<JoinedCall>;
    leave(roomId: string, sessionId: string, options?: CallOptions): Promise<void>;
    decline(roomId: string, callId?: string, options?: CallOptions): Promise<void>;
}

export declare class AdminConfigApi extends ApiBase {
    get(options?: CallOptions): Promise<ServerConfig>;
    testVirusScanner(values?: ConfigValues, options?: CallOptions): Promise<ScannerTestResult>;
    update(values: ConfigValues, options?: CallOptions): Promise<ServerConfig>;
    testEmail(values: ConfigValues, to?: string, options?: CallOptions): Promise<ConnectionReport>;
    testSso(provider: string, values: ConfigValues, options?: CallOptions): Promise<ConnectionReport>;
    previewSignIn(values: ConfigValues, options?: CallOptions): Promise<SignInPreview>;
    testLdap(values: ConfigValues, options?: CallOptions): Promise<LdapTestResult>;
}

export declare class DraftsApi extends ApiBase {
    list(options?: CallOptions): Promise<DraftList>;
    save(update: DraftUpdate, options?: CallOptions): Promise<Draft>;
}

export declare class EmojiApi extends ApiBase {
    list(options?: CallOptions): Promise<EmojiList>;
    put(name: string, image: Blob, options?: CallOptions): Promise<CustomEmoji>;
    remove(name: string, options?: CallOptions): Promise<void>;
}

export declare class AdminGroupsApi extends ApiBase {
    list(range?: GroupRange, options?: CallOptions): Promise<GroupPage>;
    create(group: NewGroup, options?: CallOptions): Promise<Group>;
    update(groupId: string, change: Partial<NewGroup>, options?: CallOptions): Promise<Group>;
    delete(groupId: string, options?: CallOptions): Promise<void>;
    members(groupId: string, range?: PageRange, options?: CallOptions): Promise<GroupMemberPage>;
    addMember(groupId: string, userId: string, options?: CallOptions): Promise<void>;
    removeMember(groupId: string, userId: string, options?: CallOptions): Promise<void>;
}

export declare class GroupsApi extends ApiBase {
    list(range?: GroupRange, options?: CallOptions): Promise<GroupPage>;
    members(groupId: string, range?: PageRange, options?: CallOptions): Promise<GroupMemberPage>;
    mine(options?: CallOptions): Promise<readonly Group[]>;
}

export interface GroupRange extends PageRange {
    readonly query?: string | undefined;
}

export declare class InboxApi extends ApiBase {
    messages({ ranges, messages, limit }: InboxQuery, options?: CallOptions): Promise<InboxMessages>;
    markRead(positions: ReadPositionList<ReadPositions>, options?: CallOptions): Promise<ReadPositionList>;
    markUnread(positions: ReadPositionList, options?: CallOptions): Promise<void>;
}

export interface InboxRange {
    readonly roomId: string;
    readonly afterSeq: number;
    readonly threadSeq?: number | undefined;
}
export interface InboxQuery {
    readonly ranges?: readonly InboxRange[];
    readonly messages?: readonly Pick<Message, "roomId" | "seq">[];
    readonly limit?: number;
}

export declare class AdminBotsApi extends ApiBase {
    list(options?: CallOptions): Promise<readonly Bot[]>;
    previewManifest(manifest: string, options?: CallOptions): Promise<ManifestPreview>;
    add(bot: NewBot | NewManifestBot, options?: CallOptions): Promise<Bot & BotKeys>;
    change(userId: string, change: BotChange<AnyBotPermission>, options?: CallOptions): Promise<Bot & Pick<BotKeys, "secret">>;
    renew(userId: string, options?: CallOptions): Promise<BotKeys>;
    unsupportedMethods(options?: CallOptions): Promise<readonly UnsupportedSlackMethod[]>;
    remove(userId: string, options?: CallOptions): Promise<void>;
}

export declare class BotsApi extends ApiBase {
    commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]>;
    run(roomId: string, name: string, text: string, options?: InteractionOptions): Promise<BotResponse>;
    press(roomId: string, seq: number, id: string, options?: PressOptions & MessageCallOptions): Promise<BotResponse>;
    pressEphemeral(roomId: string, buttonToken: string, buttonId: string, options?: PressOptions): Promise<BotResponse>;
    act(roomId: string, seq: number, action: BlockAction, options?: MessageCallOptions): Promise<BotResponse>;
    actEphemeral(roomId: string, buttonToken: string, action: BlockAction, options?: CallOptions): Promise<BotResponse>;
    shortcuts(options?: CallOptions): Promise<readonly Shortcut[]>;
    runShortcut(botId: string, run: ShortcutRun, options?: CallOptions): Promise<void>;
    sendEphemeral(roomId: string, message: NewEphemeralMessage, options?: CallOptions): Promise<{
        readonly ephemeralId: string;
    }>;
    setStatus(roomId: string, status: BotStatus, options?: CallOptions): Promise<void>;
    agentThreads(roomId: string, threadSeq?: number, options?: CallOptions): Promise<AgentThreads>;
    startStream(roomId: string, stream: NewStream, options?: CallOptions): Promise<Message>;
    appendStream(roomId: string, seq: number, piece: StreamPiece, options?: CallOptions): Promise<{
        readonly length: number;
    }>;
    finishStream(roomId: string, seq: number, result: StreamResult, options?: CallOptions): Promise<Message>;
    stream(roomId: string, seq: number, options?: CallOptions): Promise<StreamState>;
}

export interface NewManifestBot extends Partial<NewBot> {
    readonly manifest: string;
}

export interface InteractionOptions extends CallOptions {
    readonly tabId?: string | undefined;
}
export interface PressOptions extends InteractionOptions {
    readonly askConfirmation?: boolean;
}
export interface EphemeralMessage {
    readonly roomId: string;
    readonly ephemeralId: string;
    readonly userId: string;
    readonly content: string;
    readonly timestamp: string;
    readonly threadSeq?: number;
    readonly buttons?: readonly MessageButton[];
    readonly blocks?: readonly Block[];
    readonly buttonToken?: string;
}

export interface ApiOptions {
    readonly baseUrl?: string | undefined;
    readonly tokens?: TokenSource | undefined;
    readonly inNameOf?: string | undefined;
    readonly fetch?: typeof fetch | undefined;
    readonly timeoutMs?: number | undefined;
    readonly strict?: boolean | undefined;
}
export interface KodamaApi extends SignInMethods, UserMethods, InvitationMethods, RoomMethods, MessageMethods, SearchMethods, SavedMessageMethods, NotificationMethods, ComplianceMethods, McpMethods, WebhookMethods, ImportExportMethods {
}
export declare class KodamaApi extends ApiBase {
    readonly baseUrl: string;
    readonly admin: AdminApi;
    readonly access: AccessApi;
    readonly changes: MessageChangesApi;
    readonly threads: ThreadsApi;
    readonly inbox: InboxApi;
    readonly files: FilesApi;
    readonly emoji: EmojiApi;
    readonly bots: BotsApi;
    readonly views: ViewsApi;
    readonly groups: GroupsApi;
    readonly moderation: ModerationApi;
    readonly drafts: DraftsApi;
    readonly scheduled: ScheduledApi;
    readonly calls: CallsApi;
    constructor(options?: ApiOptions);
    stats(options?: CallOptions): Promise<Stats>;
}

export declare class AdminLdapApi extends ApiBase {
    status(options?: CallOptions): Promise<LdapStatus>;
    test(options?: CallOptions): Promise<LdapTestResult>;
    sync(request?: LdapSyncRequest, options?: CallOptions): Promise<void>;
}

export interface MessageCallOptions extends CallOptions {
    readonly messageId?: string | undefined;
}

export declare class MessageChangesApi extends ApiBase {
    message(roomId: string, seq: number, options?: PreviewOptions): Promise<Message>;
    edit(roomId: string, seq: number, content: string, rev?: number, options?: MessageCallOptions): Promise<Message>;
    delete(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    react(roomId: string, seq: number, reaction: string, options?: MessageCallOptions): Promise<void>;
    unreact(roomId: string, seq: number, reaction: string, options?: MessageCallOptions): Promise<void>;
    reactions(roomId: string, seq: number, range?: PageRange & {
        readonly reaction?: string | undefined;
    }, options?: PreviewOptions): Promise<ReactorPage>;
    pin(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    unpin(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    pins(roomId: string, options?: PreviewOptions): Promise<readonly Message[]>;
    since(roomId: string, range: ChangeRange, options?: PreviewOptions): Promise<ChangePage>;
    vote(roomId: string, seq: number, indexes: readonly number[], options?: ResponseOptions): Promise<void>;
    voters(roomId: string, seq: number, option: number, range?: PageRange, options?: CallOptions): Promise<VoterPage>;
    closePoll(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    confirm(roomId: string, seq: number, options?: ResponseOptions): Promise<void>;
    unconfirm(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    removeLinks(roomId: string, seq: number, options?: MessageCallOptions): Promise<void>;
    readers(roomId: string, seq: number, range?: PageRange & {
        readonly state?: ReaderState | undefined;
    }, options?: CallOptions): Promise<ReaderPage>;
}

declare function placementOf({ quoteSeq, threadSeq, inRoom, quiet }: Placement): Placement;
export declare function isInRoom({ threadSeq, inRoom }: Placement): boolean;

export declare class ThreadsApi extends ApiBase {
    list({ roomId, ...range }?: ThreadRange, options?: CallOptions): Promise<ThreadPage>;
    markRead(roomId: string, rootSeq: number, seq: number, options?: CallOptions): Promise<void>;
    markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    follow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void>;
    unfollow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void>;
}

export type ReaderState = "read" | "unread" | "confirmed" | "unconfirmed";
export interface ChangeRange {
    readonly afterRev: number;
    readonly minSeq?: number | undefined;
    readonly limit?: number | undefined;
}
export type HistoryPart = Exclude<keyof HistoryParts, "stateRev">;
export interface HistoryRange {
    readonly afterSeq?: number | undefined;
    readonly beforeSeq?: number | undefined;
    readonly aroundSeq?: number | undefined;
    readonly fromTime?: string | undefined;
    readonly threadSeq?: number | undefined;
    readonly inRoom?: true | undefined;
    readonly include?: readonly HistoryPart[] | undefined;
    readonly limit?: number | undefined;
}
export interface ThreadRange extends PageRange {
    readonly roomId?: string | undefined;
}

export declare class AdminReportsApi extends ApiBase {
    list(range?: ReportRange, options?: CallOptions): Promise<ReportPage>;
    setState(reportId: string, state: ReportState, options?: CallOptions): Promise<MessageReport>;
    deleteMessage(reportId: string, options?: CallOptions): Promise<void>;
}

export declare class ModerationApi extends ApiBase {
    blockedUsers(options?: CallOptions): Promise<readonly User[]>;
    block(userId: string, options?: CallOptions): Promise<void>;
    unblock(userId: string, options?: CallOptions): Promise<void>;
    report(roomId: string, seq: number, reason: string, options?: MessageCallOptions): Promise<{
        readonly reportId: string;
    }>;
    bans(roomId: string, options?: CallOptions): Promise<readonly Ban[]>;
    ban(roomId: string, userId: string, until?: string, options?: CallOptions): Promise<void>;
    unban(roomId: string, userId: string, options?: CallOptions): Promise<void>;
}

export interface ReportRange extends PageRange {
    readonly state?: ReportState | undefined;
}

export type EmailNotificationChange = Partial<Pick<EmailNotificationSettings, "enabled" | "language">>;

export interface ResponseOptions extends MessageCallOptions {
    readonly seenContent?: string | undefined;
}

export declare class AdminRoomsApi extends ApiBase {
    list(range?: AdminRoomRange, options?: CallOptions): Promise<AdminRoomPage>;
    change(roomId: string, change: AdminRoomChange, options?: CallOptions): Promise<AdminRoom>;
    defaultChannels(options?: CallOptions): Promise<readonly DefaultChannel[]>;
    setDefaultChannels(roomIds: readonly string[], options?: CallOptions): Promise<readonly DefaultChannel[]>;
    delete(roomId: string, options?: CallOptions): Promise<void>;
    successors(roomId: string, text?: string, options?: CallOptions): Promise<readonly User[]>;
}

export declare function isGroupMessage(room: Pick<Room, "roomType" | "name">): boolean;
export declare function isDirectMessage(room: Pick<Room, "roomType" | "name">): boolean;

export interface EventRange {
    readonly fromSeq?: number | undefined;
    readonly toSeq?: number | undefined;
    readonly limit?: number | undefined;
}
export interface AdminRoomRange extends PageRange {
    readonly query?: string | undefined;
    readonly state?: "live" | "archived" | "ownerless" | undefined;
    readonly sort?: "newest" | "largest" | undefined;
}
export interface PreviewOptions extends CallOptions {
    readonly preview?: boolean | undefined;
}
export interface RoomRange extends PageRange {
    readonly query?: string | undefined;
}

export declare class ScheduledApi extends ApiBase {
    create(message: NewScheduledMessage, options?: CallOptions): Promise<ScheduledMessage>;
    list(range?: PageRange, options?: CallOptions): Promise<ScheduledMessagePage>;
    update(scheduledId: string, change: ScheduledMessageUpdate, options?: CallOptions): Promise<ScheduledMessage>;
    cancel(scheduledId: string, options?: CallOptions): Promise<void>;
}

export interface Accepted {
    readonly clientId: string;
    readonly status: "accepted";
    readonly timestamp: string;
}
export type AccountRole = "admin" | "user_manager" | "member" | "guest";
export interface AdminRoom {
    readonly roomId: string;
    readonly roomType: "group" | "channel";
    readonly name?: string;
    readonly membersCount: number;
    readonly owner?: User & {
        readonly deactivated?: true;
    };
    readonly lastMessageAt?: string;
    readonly archivedAt?: string;
    readonly createdAt: string;
    readonly filesCount: number;
    readonly filesBytes: number;
    readonly managed?: true;
    readonly externalId?: string;
    readonly data?: Readonly<Record<string, unknown>>;
}
export interface AdminRoomChange {
    readonly ownerId?: string | undefined;
    readonly archived?: boolean | undefined;
    readonly data?: Readonly<Record<string, unknown>> | undefined;
}
export interface AdminRoomPage {
    readonly rooms: readonly AdminRoom[];
    readonly nextCursor?: string;
}
export interface AgentPrompts {
    readonly title?: string;
    readonly afterSeq: number;
    readonly items: readonly {
        readonly title: string;
        readonly message: string;
    }[];
}
export interface AgentThread {
    readonly threadSeq: number;
    readonly userId: string;
    readonly title?: string;
    readonly status: string;
}
export interface AgentThreads {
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
    readonly expiresAt?: string;
    readonly revokedAt?: string;
}
export interface ApiKeyList {
    readonly apiKeys: readonly ApiKey[];
    readonly hasConfiguredKey: boolean;
    readonly maxLifetimeS?: number;
}
export type ApiKeyRight = "read" | "write" | "manage";
export interface Attachment {
    readonly fileId: string;
    readonly name: string;
    readonly contentType: string;
    readonly size: number;
    readonly width?: number;
    readonly height?: number;
    readonly durationMs?: number;
    readonly preview?: readonly number[];
}
export interface AuditChange {
    readonly field: string;
    readonly before?: string;
    readonly after?: string;
}
export interface AuditEntry {
    readonly timestamp: string;
    readonly userId: string | null;
    readonly application?: string;
    readonly action: string;
    readonly target: string;
    readonly address: string;
    readonly detail?: string;
    readonly operation?: string;
    readonly issuerId?: string;
    readonly rooms?: readonly {
        readonly roomId: string;
        readonly name?: string;
    }[];
    readonly changes?: readonly AuditChange[];
    readonly repeats?: number;
    readonly lastRepeatedAt?: string;
}
export interface AuditPage {
    readonly entries: readonly AuditEntry[];
    readonly nextCursor?: string;
}
export interface Ban {
    readonly userId: string;
    readonly until?: string;
}
export interface Block {
    readonly type: string;
    readonly text?: BlockText;
    readonly fields?: readonly BlockText[];
    readonly accessory?: BlockElement;
    readonly elements?: readonly BlockElement[];
    readonly element?: BlockElement;
    readonly label?: string;
    readonly hint?: string;
    readonly optional?: boolean;
    readonly rows?: readonly (readonly BlockText[])[];
    readonly color?: string;
    readonly blocks?: readonly Block[];
    readonly name?: string;
}
export interface BlockAction {
    readonly controlId: string;
    readonly values?: readonly string[] | undefined;
    readonly state?: BlockValues | undefined;
    readonly tabId?: string | undefined;
}
export interface BlockConfirmation {
    readonly title: string;
    readonly text: BlockText;
    readonly confirm: string;
    readonly deny: string;
    readonly danger?: boolean;
}
export interface BlockElement {
    readonly type: string;
    readonly text?: BlockText;
    readonly url?: string;
    readonly alt?: string;
    readonly fileId?: string;
    readonly name?: string;
    readonly id?: string;
    readonly initial?: readonly string[];
    readonly placeholder?: string;
    readonly confirm?: BlockConfirmation;
    readonly dispatch?: boolean;
    readonly disabled?: boolean;
    readonly autofocus?: boolean;
    readonly label?: string;
    readonly style?: string;
    readonly accessibilityLabel?: string;
    readonly buttonId?: string;
    readonly options?: readonly BlockOption[];
    readonly source?: string;
    readonly multiple?: boolean;
    readonly maxSelected?: number;
    readonly roomTypes?: readonly string[];
    readonly defaultToCurrentRoom?: boolean;
    readonly format?: string;
    readonly multiline?: boolean;
    readonly minLength?: number;
    readonly maxLength?: number;
    readonly min?: number;
    readonly max?: number;
    readonly dispatchOn?: readonly string[];
}
export interface BlockOption {
    readonly value: string;
    readonly text: BlockText;
    readonly description?: BlockText;
    readonly group?: string;
    readonly url?: string;
}
export interface BlockText {
    readonly text: string;
    readonly markdown?: boolean;
}
export type BlockValues = Readonly<Record<string, readonly string[]>>;
export interface Bot {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
    readonly url?: string;
    readonly rights: readonly BotPermission[];
    readonly extraRights?: readonly string[];
    readonly features?: BotFeatures;
    readonly commands: readonly BotCommand[];
    readonly protocol?: BotProtocol;
    readonly createdAt: string;
    readonly usedAt?: string;
}
export interface BotChange<Permission = BotPermission> {
    readonly displayName?: string;
    readonly url?: string | undefined;
    readonly rights?: readonly Permission[] | undefined;
    readonly extraRights?: readonly string[] | undefined;
    readonly features?: BotFeatures | undefined;
    readonly manifest?: string | undefined;
    readonly commands?: readonly BotCommand[] | undefined;
    readonly protocol?: BotProtocol | undefined;
}
export interface BotCommand {
    readonly name: string;
    readonly hint?: string | undefined;
    readonly description?: string | undefined;
}
export interface BotFeatures {
    readonly events?: readonly string[];
    readonly shortcuts?: readonly {
        readonly type: "global" | "message";
        readonly callbackId: string;
        readonly name: string;
        readonly description?: string;
    }[];
    readonly escapedCommands?: readonly string[];
    readonly globalCommands?: boolean;
    readonly homeTab?: boolean;
    readonly messagesTabHidden?: boolean;
    readonly messagesTabReadOnly?: boolean;
    readonly agent?: {
        readonly assistant?: boolean;
        readonly description?: string;
        readonly suggestedPrompts?: readonly {
            readonly title: string;
            readonly message: string;
        }[];
    };
    readonly requestUrls?: readonly {
        readonly command?: string;
        readonly url: string;
    }[];
}
export interface BotHome {
    readonly homeTab: boolean;
    readonly messagesTabHidden: boolean;
    readonly messagesTabReadOnly: boolean;
    readonly view?: BotView;
}
export interface BotKeys {
    readonly token: string;
    readonly secret?: string;
}
export type BotPermission = "read" | "write";
export type BotProtocol = "kodama" | "slack";
export interface BotResponse {
    readonly text?: string;
    readonly ephemeralId?: string;
    readonly confirmation?: ButtonConfirmation;
}
export interface BotStatus {
    readonly text: string;
    readonly threadSeq?: number | undefined;
}
export type BotTab = "home" | "messages";
export interface BotView {
    readonly viewId: string;
    readonly rootViewId: string;
    readonly userId: string;
    readonly version: number;
    readonly title?: string;
    readonly submit?: string;
    readonly close?: string;
    readonly clearOnClose?: boolean;
    readonly blocks: readonly Block[];
}
export interface ButtonConfirmation {
    readonly title?: string;
    readonly text?: string;
    readonly confirmLabel?: string;
    readonly cancelLabel?: string;
    readonly danger: boolean;
}
export interface Call {
    readonly callId: string;
    readonly participants: readonly CallParticipant[];
    readonly meetingUrl?: string;
}
export interface CallParticipant {
    readonly sessionId: string;
    readonly userId: string;
}
export interface CallSummary {
    readonly durationS: number;
    readonly userIds: readonly string[];
    readonly missed?: boolean;
}
export interface ChangePage {
    readonly messages: readonly Message[];
    readonly rev: number;
    readonly hasMore: boolean;
}
export interface ChangedProfiles {
    readonly users: readonly User[];
    readonly nextCursor: string;
    readonly reset: boolean;
}
export interface Channel {
    readonly roomId: string;
    readonly roomType: "channel";
    readonly name: string;
    readonly membersCount: number;
    readonly topic?: string;
    readonly joined: boolean;
    readonly createdAt?: string;
    readonly archived?: true;
}
export interface ConfigSetting {
    readonly key: string;
    readonly value: string;
    readonly default: string;
    readonly locked: boolean;
    readonly secret: boolean;
    readonly isSet: boolean;
    readonly problem?: string;
}
export type ConfigValues = Readonly<Record<string, string | null>>;
export interface Confirmations {
    readonly count: number;
    readonly mine?: boolean;
}
export interface ConfirmedIdentity {
    readonly identity: string;
    readonly known: boolean;
    readonly accountExists?: boolean;
    readonly username: string;
    readonly displayName: string;
}
export interface ConnectionReport {
    readonly ok: boolean;
    readonly steps: readonly {
        readonly name: "connect" | "tls" | "discovery" | "keys" | "credentials" | "send";
        readonly ok: boolean;
        readonly warning?: boolean;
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
    readonly key: string;
}
export interface CreatedIncomingWebhook extends IncomingWebhook {
    readonly url: string;
    readonly secret?: string;
}
export interface CreatedMcpClient extends McpClient {
    readonly token: string;
    readonly url: string;
}
export interface CreatedOutgoingWebhook extends OutgoingWebhook {
    readonly secret: string;
}
export interface CredentialPage {
    readonly credentials: readonly UserCredential[];
    readonly nextCursor?: string;
}
export interface Credentials {
    readonly username: string;
    readonly password: string;
    readonly deviceId?: string | undefined;
}
export interface CustomEmoji {
    readonly name: string;
    readonly url: string;
    readonly userId: string;
}
export interface DefaultChannel {
    readonly roomId: string;
    readonly name: string;
    readonly archived: boolean;
}
export interface DemoSignIn {
    readonly password: string;
    readonly accounts: readonly {
        readonly username: string;
        readonly displayName: string;
        readonly admin: boolean;
    }[];
}
export interface Device {
    readonly deviceId: string;
    readonly signedInAt: string | null;
    readonly push: PushKind | null;
}
export interface DeviceCursor {
    readonly roomId: string;
    readonly curMaxSeq: number;
    readonly lastSeq: number;
}
export interface DeviceDelivery {
    readonly deviceId: string;
    readonly client?: string;
    readonly push?: PushKind;
    readonly received?: boolean;
    readonly outcome?: "accepted" | "rejected" | "gone" | "unavailable" | "misconfigured" | "quiet_hours" | "pending";
    readonly detail?: string;
    readonly at?: string;
    readonly retryAt?: string;
}
export interface DirectoryPage {
    readonly users: readonly User[];
    readonly nextCursor?: string;
}
export interface Draft {
    readonly roomId: string;
    readonly threadSeq?: number | undefined;
    readonly rev: number;
    readonly content: string;
    readonly quoteSeq?: number | undefined;
    readonly inRoom?: boolean | undefined;
    readonly confirm?: boolean | undefined;
    readonly poll?: DraftPoll | undefined;
    readonly files: readonly Attachment[];
}
export interface DraftList {
    readonly drafts: readonly Draft[];
}
export interface DraftPoll {
    readonly question?: string | undefined;
    readonly options: readonly string[];
    readonly multiple: boolean;
    readonly anonymous: boolean;
}
export interface DraftUpdate {
    readonly roomId: string;
    readonly threadSeq?: number | undefined;
    readonly rev: number;
    readonly content: string;
    readonly quoteSeq?: number | undefined;
    readonly inRoom?: boolean | undefined;
    readonly confirm?: boolean | undefined;
    readonly poll?: DraftPoll | undefined;
    readonly fileIds?: readonly string[] | undefined;
    readonly deviceId?: string | undefined;
    readonly writeSeq?: number | undefined;
}
export interface EditableSettings {
    readonly name: string;
    readonly registration: "open" | "invite" | "closed";
    readonly invites: "admins" | "members";
    readonly emoji: "admins" | "members";
    readonly editWindowS: number;
    readonly maxFileSize: number;
    readonly retentionDays: number;
    readonly roomRetention: "admins" | "owners";
    readonly emailDomains: readonly string[];
    readonly fileQuota: number;
    readonly fileQuotaPerPerson: number;
    readonly auditRetentionDays?: number;
    readonly offlineStorage?: boolean;
    readonly linkPreviews?: boolean;
    readonly meetingUrlTemplate?: string;
    readonly blockedWords?: readonly string[];
}
export interface EmailAddress {
    readonly email?: string;
    readonly pendingEmail?: string;
    readonly managed: boolean;
    readonly available: boolean;
}
export interface EmailAddressChange {
    readonly email: string;
    readonly language?: string | undefined;
}
export interface EmailInviteRequest extends GuestInviteOptions {
    readonly emails: readonly string[];
    readonly language?: string | undefined;
    readonly roomIds?: readonly string[] | undefined;
    readonly expiresIn?: number | undefined;
}
export interface EmailNotificationSettings {
    readonly enabled: boolean;
    readonly available: boolean;
    readonly language: "en" | "ja";
    readonly languageTag?: string;
    readonly delayS?: number;
}
export interface EmojiList {
    readonly emoji: readonly CustomEmoji[];
    readonly mayAdd?: true;
}
export interface EnrolledTwoFactor {
    readonly session: Grant;
    readonly recoveryCodes: readonly string[];
}
export interface EventPage {
    readonly events: readonly RoomEvent[];
    readonly hasMore: boolean;
}
export type EventsFrom = "members" | "admins" | "backend";
export interface ExceededQuota {
    readonly of: "server" | "person";
    readonly bytes: number;
    readonly left: number;
}
export interface ExpectedIdentity {
    readonly providerId: string;
    readonly subject?: string | undefined;
    readonly email?: string | undefined;
}
export interface Export {
    readonly exportId: string;
    readonly state: "running" | "done" | "failed";
    readonly rooms: number;
    readonly allRooms: number;
    readonly messages: number;
    readonly url?: string;
}
export interface FailedDelivery {
    readonly seq: number;
    readonly rev: number;
    readonly givenUpAt: string;
    readonly error: string;
    readonly again: boolean;
}
export interface FileLink {
    readonly fileId: string;
    readonly url: string;
    readonly previewUrl?: string;
    readonly expiresAt: string;
}
export interface FileMatch {
    readonly fileId: string;
    readonly excerpt: string;
    readonly matches: readonly MatchRange[];
    readonly page?: number;
}
export interface FilePage {
    readonly files: readonly SentFile[];
    readonly nextCursor?: string;
}
export interface FirstAccount extends Credentials {
    readonly displayName?: string | undefined;
    readonly name?: string | undefined;
    readonly registration?: "open" | "invite" | "closed" | undefined;
}
export interface FollowedThread {
    readonly message: Message;
    readonly unread: number;
    readonly readSeq: number;
}
export interface Forwarded {
    readonly timestamp: string;
    readonly content: string;
    readonly files?: readonly Attachment[];
    readonly userId?: string;
    readonly roomId?: string;
    readonly seq?: number;
}
export interface Grant {
    readonly user: User;
    readonly deviceId?: string;
    readonly accessToken: string;
    readonly refreshToken: string;
    readonly expiresIn: number;
}
export interface Group {
    readonly groupId: string;
    readonly handle: string;
    readonly name: string;
    readonly membersCount: number;
    readonly roomIds?: readonly string[];
    readonly source: "local" | "ldap" | "scim" | "openid";
}
export interface GroupMemberPage {
    readonly users: readonly User[];
    readonly nextCursor?: string;
}
export interface GroupMention {
    readonly from: number;
    readonly to: number;
    readonly groupId?: string;
    readonly here?: true;
}
export interface GroupPage {
    readonly groups: readonly Group[];
    readonly nextCursor?: string;
}
export interface GuestInviteOptions {
    readonly guest?: boolean | undefined;
    readonly guestExpiresIn?: number | undefined;
}
export interface Health {
    readonly problems: readonly HealthProblem[];
}
export interface HealthProblem {
    readonly check: string;
    readonly code: string;
    readonly severity: "warning" | "critical";
    readonly processId: string;
    readonly since: string;
    readonly summary: string;
    readonly detail: string;
    readonly cause: string;
    readonly remedy: string;
}
export interface HistoryParts {
    readonly stateRev: string;
    readonly members?: MemberPage;
    readonly pins?: {
        readonly messages: readonly Message[];
    };
    readonly events?: EventPage;
    readonly authors?: {
        readonly users: readonly User[];
    };
}
export interface IceServer {
    readonly urls: string[];
    readonly username?: string;
    readonly credential?: string;
}
export interface Identity {
    readonly identityId: string;
    readonly providerId: string;
    readonly provider: string;
    readonly label: string;
    readonly expected?: true;
    readonly createdAt: string;
    readonly lastUsedAt?: string | undefined;
}
export interface IdentityProvider {
    readonly providerId: string;
    readonly name: string;
}
export interface IdentityRegistration {
    readonly identity: string;
    readonly username: string;
    readonly displayName?: string | undefined;
    readonly deviceId?: string | undefined;
    readonly invite?: string | undefined;
}
export interface Import {
    readonly importId: string;
    readonly state: "running" | "done" | "failed";
    readonly told: string;
    readonly report: {
        readonly counted?: Readonly<Record<string, ImportCounts>>;
        readonly named?: readonly string[];
    };
}
export interface ImportCounts {
    readonly read: number;
    readonly imported: number;
    readonly thereAlready: number;
    readonly leftOut: number;
    readonly failed: number;
}
export interface InboxMessages {
    readonly pages: readonly {
        readonly messages: readonly Message[];
        readonly hasMore: boolean;
        readonly rev: number;
    }[];
    readonly messages: readonly Message[];
    readonly users: readonly User[];
}
export interface IncomingWebhook {
    readonly webhookId: string;
    readonly name: string;
    readonly calls?: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly usedAt?: string;
}
export interface Integrations {
    readonly outgoingWebhooks: readonly OutgoingWebhookSummary[];
}
export interface Invitation extends GuestInviteOptions {
    readonly name: string;
    readonly invitedBy: string;
    readonly asked?: true;
    readonly rooms: readonly {
        readonly roomId: string;
        readonly name: string | null;
    }[];
    readonly expiresAt: string;
}
export interface Invite extends GuestInviteOptions {
    readonly inviteId: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly expiresAt: string;
    readonly usesLeft?: number;
    readonly roomIds: readonly string[];
    readonly sentTo?: string;
    readonly undeliverable?: string;
}
export interface InviteRequest extends GuestInviteOptions {
    readonly roomIds?: readonly string[] | undefined;
    readonly expiresIn?: number | undefined;
    readonly uses?: number | undefined;
}
export interface JoinCallRequest {
    readonly sessionId: string;
    readonly callId?: string | undefined;
    readonly meeting?: boolean | undefined;
}
export interface JoinedCall extends Call {
    readonly iceServers: IceServer[];
    readonly iceTransportPolicy?: "relay";
}
export type LargeChannelLevel = "all" | "mentions";
export interface LatencyPercentiles {
    readonly count: number;
    readonly p50Ms: number;
    readonly p95Ms: number;
    readonly p99Ms: number;
}
export interface LdapStatus {
    readonly configured: boolean;
    readonly url?: string;
    readonly running?: boolean;
    readonly lastSync?: LdapSyncReport;
    readonly lastDryRun?: LdapSyncReport;
}
export interface LdapSyncReport {
    readonly state: "done" | "stopped" | "failed";
    readonly finishedAt: string;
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
    readonly changes: readonly string[];
    readonly problems: readonly {
        readonly dn: string;
        readonly detail: string;
    }[];
    readonly problemsCount: number;
}
export interface LdapSyncRequest {
    readonly dryRun?: boolean | undefined;
    readonly force?: boolean | undefined;
}
export interface LdapTestResult {
    readonly ok: boolean;
    readonly steps: readonly {
        readonly name: "connect" | "tls" | "bind" | "users" | "groups";
        readonly ok: boolean;
        readonly warning?: boolean;
        readonly detail: string;
    }[];
}
export interface LegalHold {
    readonly holdId: string;
    readonly roomId?: string;
    readonly userId?: string;
    readonly name: string;
    readonly reason: string;
    readonly createdAt: string;
}
export interface LinkPreview {
    readonly url: string;
    readonly title?: string;
    readonly description?: string;
    readonly site?: string;
    readonly imageUrl?: string;
}
export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";
export interface ManifestPreview {
    readonly username: string;
    readonly displayName: string;
    readonly url?: string;
    readonly placeholderUrl?: string;
    readonly rights: readonly AnyBotPermission[];
    readonly extraRights: readonly string[];
    readonly features: BotFeatures;
    readonly commands: readonly BotCommand[];
    readonly reasons: readonly {
        readonly right: string;
        readonly neededBy: readonly string[];
    }[];
    readonly unsupported: readonly {
        readonly type: "scope" | "user_scope" | "event" | "user_event" | "feature";
        readonly name: string;
    }[];
}
export type MatchRange = readonly [from: number, to: number];
export interface McpClient {
    readonly assistantId: string;
    readonly name: string;
    readonly createdAt: string;
    readonly usedAt?: string;
    readonly expiresAt?: string;
    readonly scope?: McpScope;
    readonly redirectHost?: string;
}
export interface McpConsent {
    readonly clientName: string;
    readonly clientHost?: string;
    readonly redirectHost: string;
    readonly loopback: boolean;
    readonly scope?: McpScope;
    readonly error?: string;
    readonly cancelUrl: string;
}
export type McpScope = "read" | "write";
export interface Member extends User {
    readonly role: Role;
    readonly joinedAt?: string;
    readonly readSeq: number;
    readonly externalId?: string;
    readonly data?: Readonly<Record<string, unknown>>;
    readonly sources?: readonly MembershipSource[];
}
export interface MemberPage {
    readonly members: readonly Member[];
    readonly nextCursor?: string;
    readonly hasGuests?: true;
}
export interface MembershipSource {
    readonly type: "direct" | "group" | "sso";
    readonly groupId?: string;
    readonly handle?: string;
}
export interface Mention {
    readonly from: number;
    readonly to: number;
    readonly userId?: string;
}
export interface Message extends Placement {
    readonly roomId: string;
    readonly seq: number;
    readonly messageId: string;
    readonly userId: string;
    readonly clientId: string;
    readonly content: string;
    readonly messageType: string;
    readonly timestamp: string;
    readonly mentions?: readonly Mention[];
    readonly groupMentions?: readonly GroupMention[];
    readonly files?: readonly Attachment[];
    readonly buttons?: readonly MessageButton[];
    readonly blocks?: readonly Block[];
    readonly poll?: Poll;
    readonly confirmations?: Confirmations;
    readonly forwarded?: Forwarded;
    readonly links?: readonly LinkPreview[];
    readonly call?: CallSummary;
    readonly data?: Readonly<Record<string, unknown>>;
    readonly streaming?: boolean;
    readonly interrupted?: boolean;
    readonly rev?: number;
    readonly editedAt?: string;
    readonly pinnedAt?: string;
    readonly reactions?: readonly Reaction[];
    readonly replies?: Replies;
}
export interface MessageButton {
    readonly id: string;
    readonly label: string;
    readonly style?: "primary" | "danger";
}
export interface MessageDelivery {
    readonly roomId: string;
    readonly roomName?: string;
    readonly seq: number;
    readonly authorId: string;
    readonly storedAt: string;
    readonly read: boolean;
    readonly status: "sent" | "failed" | "pending" | "quiet_hours" | "cancelled" | "expired" | "shown" | "read" | "no_device" | "own_message" | "not_member" | "imported" | "silent" | "deleted" | "blocked" | "muted" | "room_off" | "notifications_off" | "mentions_only" | "thread_not_followed" | "too_old" | "unknown";
    readonly pausedUntil?: string;
    readonly devices: readonly DeviceDelivery[];
}
export interface MessageList {
    readonly messages: readonly Message[];
    readonly nextCursor?: string;
}
export interface MessagePage {
    readonly messages: readonly Message[];
    readonly hasMore: boolean;
    readonly rev?: number;
    readonly hasBefore?: boolean;
    readonly hasAfter?: boolean;
    readonly included?: HistoryParts;
}
export interface MessageReport {
    readonly reportId: string;
    readonly roomId: string;
    readonly roomName?: string;
    readonly seq: number;
    readonly content: string;
    readonly message?: Message;
    readonly responses?: readonly MessageResponse[];
    readonly authorId: string;
    readonly reporterId: string;
    readonly reason: string;
    readonly state: ReportState;
    readonly createdAt: string;
}
export interface MessageResponse {
    readonly userId: string;
    readonly type: "reaction" | "vote" | "confirmation";
    readonly reaction?: string;
    readonly options?: readonly number[];
}
export interface Metrics {
    readonly timestamp: string;
    readonly intervalMs: number;
    readonly processes: readonly ProcessMetrics[];
    readonly samples: readonly MetricsSample[];
}
export interface MetricsSample {
    readonly timestamp: string;
    readonly intervalMs: number;
    readonly accepted: number;
    readonly stored: number;
    readonly duplicate: number;
    readonly delivered: number;
    readonly parked: number;
    readonly slowCloses: number;
    readonly reconciled: number;
    readonly refused: Readonly<Record<string, number>>;
    readonly connections: number;
    readonly outboxBytes: number;
    readonly windowDepth: number;
    readonly queueDepth: number;
    readonly queueOldestMs: number;
    readonly ingestToAck: LatencyPercentiles | null;
    readonly ackToCommit: LatencyPercentiles | null;
    readonly commitToDelivery: LatencyPercentiles | null;
    readonly commit: LatencyPercentiles | null;
    readonly batchMean: number;
    readonly frameMean: number;
}
export interface NewApiKey {
    readonly name: string;
    readonly rights?: readonly ApiKeyRight[] | undefined;
    readonly expiresIn?: number | undefined;
}
export interface NewBot {
    readonly username: string;
    readonly displayName: string;
    readonly url?: string | undefined;
    readonly rights?: readonly AnyBotPermission[] | undefined;
    readonly extraRights?: readonly string[] | undefined;
    readonly features?: BotFeatures | undefined;
    readonly manifest?: string | undefined;
    readonly commands?: readonly BotCommand[] | undefined;
    readonly protocol?: BotProtocol | undefined;
}
export interface NewEphemeralMessage {
    readonly userId: string;
    readonly content: string;
    readonly threadSeq?: number | undefined;
    readonly buttons?: readonly MessageButton[] | undefined;
}
export interface NewGroup {
    readonly handle: string;
    readonly name: string;
    readonly roomIds?: readonly string[] | undefined;
}
export interface NewInvite extends Invite {
    readonly code: string;
    readonly url: string;
}
export interface NewMessage extends Placement, SendExtras {
    readonly clientId: string;
    readonly content: string;
    readonly fileIds?: readonly string[] | undefined;
    readonly messageType?: string | undefined;
    readonly buttons?: readonly MessageButton[] | undefined;
}
export interface NewPoll {
    readonly options: readonly string[];
    readonly multiple?: boolean | undefined;
    readonly anonymous?: boolean | undefined;
}
export interface NewRoom {
    readonly roomType: RoomType;
    readonly name?: string | undefined;
    readonly memberIds?: readonly string[] | undefined;
    readonly externalId?: string | undefined;
    readonly managed?: boolean | undefined;
    readonly data?: Readonly<Record<string, unknown>> | undefined;
    readonly memberExternalIds?: readonly string[] | undefined;
}
export interface NewScheduledMessage extends NewMessage {
    readonly roomId: string;
    readonly sendAt: string;
}
export interface NewStream extends Placement {
    readonly clientId: string;
}
export type NotificationLevel = "all" | "mentions" | "none";
export interface NotificationSettings {
    readonly level: NotificationLevel;
    readonly keywords?: readonly string[] | undefined;
    readonly pausedUntil?: string | undefined;
    readonly largeChannelLevel?: LargeChannelLevel | undefined;
    readonly quietHours?: {
        readonly from: string;
        readonly to: string;
        readonly timeZone: string;
        readonly days?: readonly number[] | null | undefined;
    } | null | undefined;
}
export interface OutgoingWebhook extends OutgoingWebhookSummary {
    readonly url: string;
    readonly error?: string;
    readonly untold: number;
}
export interface OutgoingWebhookSummary {
    readonly listenerId: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly paused?: "owner_lost_access" | "gone" | (string & {});
}
export interface Passkey {
    readonly passkeyId: string;
    readonly client: string;
    readonly createdAt: string;
    readonly lastUsedAt?: string | undefined;
}
export interface PasskeyOptions {
    readonly options: string;
    readonly ticket: string;
}
export interface PasskeyRegistration extends PasskeyResponse {
    readonly deviceId?: string | undefined;
    readonly invite?: string | undefined;
}
export interface PasskeyResponse {
    readonly ticket: string;
    readonly credential: string;
}
export interface PasskeyUser {
    readonly username: string;
    readonly displayName?: string | undefined;
    readonly invite?: string | undefined;
}
export interface PasswordReset {
    readonly code: string;
    readonly password: string;
    readonly deviceId?: string | undefined;
}
export interface Placement {
    readonly quoteSeq?: number | undefined;
    readonly threadSeq?: number | undefined;
    readonly inRoom?: boolean | undefined;
    readonly quiet?: boolean | undefined;
}
export interface Poll {
    readonly options: readonly PollOption[];
    readonly multiple?: boolean | undefined;
    readonly anonymous?: boolean | undefined;
    readonly closed?: boolean;
}
export interface PollOption {
    readonly text: string;
    readonly count: number;
    readonly userIds?: readonly string[];
    readonly mine?: boolean;
}
export type PostsFrom = "members" | "admins";
export interface ProcessMetrics {
    readonly processId: string;
    readonly host: string;
    readonly roles: readonly ("gateway" | "api" | "worker" | (string & {}))[];
    readonly version: string;
    readonly ready: boolean;
    readonly failing: readonly string[];
    readonly startedAt: string;
    readonly seenAt: string;
    readonly connections: number;
    readonly rooms: number;
    readonly outboxBytes: number;
    readonly partitions: number;
    readonly cpu: number;
    readonly heapUsedBytes: number;
    readonly heapMaxBytes: number;
    readonly diskFreeBytes?: number | null;
    readonly diskTotalBytes?: number | null;
    readonly certificateEndsAt?: string | null;
    readonly certificateOverdueAt?: string;
    readonly backupAt?: string | null;
    readonly oldestBackupAt?: string | null;
}
export interface ProfileChange extends ProfileDetailsChange {
    readonly username?: string | undefined;
    readonly displayName?: string | undefined;
    readonly reading?: string | undefined;
    readonly status?: UserStatus | null | undefined;
    readonly workingHours?: WorkingHours | null | undefined;
}
export interface ProfileDetailsChange {
    readonly jobTitle?: string | undefined;
    readonly department?: string | undefined;
    readonly phone?: string | undefined;
}
export interface ProviderCallback {
    readonly ticket: string;
    readonly state: string;
    readonly code: string;
    readonly issuer?: string | undefined;
}
export interface ProviderRedirect {
    readonly url: string;
    readonly ticket: string;
}
export interface PushCapabilities {
    readonly kinds: readonly PushKind[];
    readonly vapidPublicKey: string;
}
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";
export interface PushRequest {
    readonly kind: PushKind;
    readonly subscription?: PushSubscriptionJSON | {
        readonly token: string;
        readonly payload?: "notification" | "data" | undefined;
    } | undefined;
    readonly language?: string | undefined;
}
export interface Reaction {
    readonly reaction: string;
    readonly count: number;
    readonly userIds: readonly string[];
    readonly mine?: boolean;
}
export interface ReactorPage {
    readonly reactions: readonly {
        readonly reaction: string;
        readonly count: number;
        readonly userIds: readonly string[];
    }[];
    readonly nextCursor?: string;
}
export interface ReadPositionList<Room = Omit<ReadPositions, "allThreads" | "allMentions">> {
    readonly rooms: readonly Room[];
}
export interface ReadPositions {
    readonly roomId: string;
    readonly seq?: number;
    readonly threads?: readonly {
        readonly threadSeq: number;
        readonly seq: number;
    }[];
    readonly mentions?: readonly number[];
    readonly allThreads?: boolean;
    readonly allMentions?: boolean;
}
export interface ReaderPage {
    readonly users: readonly User[];
    readonly count: number;
    readonly nextCursor?: string;
}
export interface Registration extends Credentials {
    readonly displayName?: string | undefined;
    readonly invite?: string | undefined;
}
export interface Replies {
    readonly count: number;
    readonly lastSeq: number;
    readonly lastAt: string;
    readonly userIds: readonly string[];
}
export interface ReportPage {
    readonly reports: readonly MessageReport[];
    readonly nextCursor?: string;
}
export type ReportState = "open" | "closed";
export interface ResetLink {
    readonly code: string;
    readonly url: string;
    readonly expiresAt: string;
    readonly sentTo?: string;
}
export interface Retention {
    readonly retentionDays: number;
    readonly serverRetentionDays: number;
    readonly own: boolean;
    readonly mayChange: boolean;
}
export type Role = "member" | "admin" | "owner";
export interface Room {
    readonly included?: {
        readonly threads?: ThreadPage;
    };
    readonly roomId: string;
    readonly roomType: RoomType;
    readonly name: string | null;
    readonly membersCount: number;
    readonly lastSeq: number;
    readonly lastRev?: number;
    readonly readSeq: number;
    readonly unread: number;
    readonly lastMessage?: Message;
    readonly role: Role | null;
    readonly createdAt?: string;
    readonly archived?: true;
    readonly eventsFrom?: EventsFrom;
    readonly peer?: User;
    readonly peers?: readonly User[];
    readonly equalRights?: true;
    readonly managed?: true;
    readonly externalId?: string;
    readonly data?: Readonly<Record<string, unknown>>;
    readonly slowModeUntil?: string;
    readonly unreadMentions?: number;
    readonly mentions?: readonly UnreadMention[];
    readonly unreadThreads?: number;
    readonly notificationSettings?: RoomNotificationSettings;
    readonly slowModeS?: number;
    readonly retentionDays?: number;
    readonly topic?: string;
    readonly postsFrom?: PostsFrom;
}
export interface RoomCommand extends BotCommand {
    readonly userId: string;
}
export interface RoomEvent {
    readonly number: number;
    readonly afterSeq: number;
    readonly kind: "joined" | "left" | "renamed";
    readonly userId: string;
    readonly byUserId?: string;
    readonly name?: string;
    readonly timestamp: string;
}
export interface RoomNotificationSettings {
    readonly level?: NotificationLevel | null | undefined;
    readonly mutedUntil?: string | null | undefined;
}
export interface RoomPage {
    readonly rooms: readonly Room[];
    readonly nextCursor?: string;
}
export type RoomType = "direct" | "group" | "channel";
export interface SavedMessage extends Message {
    readonly remindAt?: string;
    readonly remindedAt?: string;
}
export interface SavedMessageList {
    readonly messages: readonly SavedMessage[];
    readonly nextCursor?: string;
}
export interface ScannerTestResult {
    readonly ok: boolean;
    readonly detail: string;
    readonly reportsLimits: boolean;
}
export interface ScheduledMessage extends NewScheduledMessage {
    readonly scheduledId: string;
    readonly state: "waiting" | "failed" | "sent" | "cancelled";
    readonly reason?: string;
}
export interface ScheduledMessagePage {
    readonly scheduled: readonly ScheduledMessage[];
    readonly nextCursor?: string;
}
export interface ScheduledMessageUpdate {
    readonly content?: string | undefined;
    readonly sendAt?: string | undefined;
}
export interface SearchResult extends Message {
    readonly matches?: readonly MatchRange[];
    readonly fileMatches?: readonly FileMatch[];
}
export interface SearchResultPage {
    readonly messages: readonly SearchResult[];
    readonly nextCursor?: string;
    readonly incomplete?: boolean;
    readonly closeMatches?: readonly SearchResult[];
    readonly threads?: readonly SearchResult[];
}
export interface Self extends User {
    readonly offlineStorage?: boolean;
    readonly serverRetentionDays?: number;
    readonly permissions?: readonly string[];
    readonly userManager?: boolean;
    readonly managed?: true;
    readonly phone?: string;
    readonly admin?: boolean;
    readonly createdAt?: string;
}
export interface SendExtras {
    readonly poll?: NewPoll | undefined;
    readonly confirm?: boolean | undefined;
    readonly forward?: {
        readonly roomId: string;
        readonly seq: number;
    } | undefined;
    readonly data?: Readonly<Record<string, unknown>> | undefined;
}
export interface SentFile extends Attachment {
    readonly seq: number;
    readonly userId: string;
    readonly timestamp: string;
}
export interface ServerConfig {
    readonly settings: readonly ConfigSetting[];
    readonly publicUrl?: string;
}
export interface ServerInfo {
    readonly name: string;
    readonly registration: "open" | "invite" | "closed";
    readonly first?: boolean;
    readonly email?: boolean;
    readonly meetings?: boolean;
    readonly demo?: DemoSignIn;
    readonly signIn?: SignInOptions;
    readonly emailDomains?: readonly string[];
    readonly fixed?: readonly string[];
}
export interface ServerSettings extends EditableSettings {
    readonly fixed?: readonly string[];
}
export interface Shortcut {
    readonly userId: string;
    readonly botName: string;
    readonly type: "global" | "message";
    readonly callbackId: string;
    readonly name: string;
    readonly description?: string;
}
export interface ShortcutRun {
    readonly callbackId: string;
    readonly roomId?: string | undefined;
    readonly seq?: number | undefined;
    readonly tabId?: string | undefined;
}
export interface SidebarLayout {
    readonly rev: number;
    readonly sections: readonly SidebarSection[];
    readonly favorites: readonly string[];
}
export interface SidebarSection {
    readonly name: string;
    readonly roomIds: readonly string[];
    readonly collapsed?: boolean | undefined;
}
export interface SignInCode {
    readonly code: string;
    readonly url: string;
    readonly expiresIn: number;
}
export interface SignInCodeAccount {
    readonly username: string;
    readonly displayName: string;
}
export interface SignInOptions {
    readonly ssoOnly: boolean;
    readonly exemptGuests: boolean;
    readonly ssoRegistration: boolean;
    readonly minPasswordLength: number;
}
export interface SignInPreview {
    readonly lockedOut: number;
    readonly awaitingLink: number;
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
    readonly activeRooms: number;
    readonly onlineUsers: number;
    readonly connections: number;
    readonly timestamp: string;
}
export interface StoredFiles {
    readonly filesCount: number;
    readonly filesBytes: number;
    readonly quota?: number;
}
export interface StreamPiece {
    readonly offset: number;
    readonly text: string;
}
export interface StreamResult {
    readonly content?: string | undefined;
    readonly buttons?: readonly MessageButton[] | undefined;
}
export interface StreamState {
    readonly text: string;
    readonly streaming: boolean;
}
export interface ThreadPage {
    readonly threads: readonly FollowedThread[];
    readonly nextCursor?: string;
}
export interface TwoFactorSetup {
    readonly secret: string;
    readonly url: string;
    readonly ticket: string;
}
export interface TwoFactorStatus {
    readonly password: boolean;
    readonly ssoOnly?: boolean;
    readonly on: boolean;
    readonly recoveryCodes: number;
}
export interface UnreadMention {
    readonly seq: number;
    readonly userId?: string;
    readonly threadSeq?: number;
}
export interface UnsupportedSlackMethod {
    readonly userId: string;
    readonly method: string;
    readonly calls: number;
    readonly lastCalledAt: string;
}
export interface UsageDay {
    readonly date: string;
    readonly activeUsers: number;
    readonly messages: number;
    readonly fileBytes?: number;
    readonly databaseBytes?: number;
}
export interface UsageStatistics {
    readonly days: readonly UsageDay[];
    readonly activeUsers: number;
    readonly complete: boolean;
}
export interface User {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
    readonly reading?: string;
    readonly jobTitle?: string;
    readonly department?: string;
    readonly pictureUrl?: string;
    readonly status?: UserStatus;
    readonly workingHours?: WorkingHours;
    readonly bot?: true;
    readonly former?: boolean;
    readonly deactivated?: boolean;
    readonly guest?: true;
}
export interface UserAccount extends User {
    readonly email?: string;
    readonly phone?: string;
    readonly admin: boolean;
    readonly deactivated: boolean;
    readonly deactivatedBy?: readonly string[];
    readonly userManager?: boolean;
    readonly lastSeen?: string;
    readonly twoFactor?: boolean;
    readonly source?: string;
    readonly createdAt: string;
    readonly managed?: true;
    readonly externalId?: string;
    readonly data?: Readonly<Record<string, unknown>>;
    readonly expiresAt?: string;
}
export interface UserAccountChange extends ProfileDetailsChange {
    readonly username?: string | undefined;
    readonly displayName?: string | undefined;
    readonly email?: string | undefined;
    readonly admin?: boolean | undefined;
    readonly deactivated?: boolean | undefined;
    readonly guest?: boolean | undefined;
    readonly userManager?: boolean | undefined;
    readonly expiresAt?: string | undefined;
    readonly data?: Readonly<Record<string, unknown>> | undefined;
}
export interface UserAccountPage {
    readonly users: readonly UserAccount[];
    readonly nextCursor?: string;
    readonly total?: number;
}
export interface UserAction {
    readonly action: "deactivate" | "reactivate" | "sign_out" | "set_role" | "delete";
    readonly userIds: readonly string[];
    readonly role?: AccountRole | undefined;
}
export interface UserActionResult {
    readonly userId: string;
    readonly ok: boolean;
    readonly code?: string;
    readonly detail?: string;
}
export interface UserCredential {
    readonly credentialId: string;
    readonly kind: string;
    readonly name?: string;
    readonly roomId?: string;
    readonly issuedBy?: string;
    readonly createdAt: string;
    readonly expiresAt?: string;
    readonly lastUsedAt?: string;
}
export interface UserListEntry {
    readonly line: number;
    readonly name: string;
    readonly email?: string;
    readonly leftOut?: "duplicate" | "deactivated" | "bot" | "bad_address" | "nobody" | "has_account" | "invited" | "guest" | "unknown_status"; // The last two since 0.6.0, because such rows were invited as members.
}
export interface UserListPreview {
    readonly encoding: ListEncoding;
    readonly people: readonly UserListEntry[];
}
export interface UserPresence {
    readonly userId: string;
    readonly status: "online" | "offline";
    readonly lastSeen: string | null;
}
export interface UserProfile extends User {
    readonly phone?: string;
    readonly utcOffsetS?: number;
    readonly managedFields?: readonly string[];
}
export interface UserSession {
    readonly signInId: string;
    readonly deviceId: string;
    readonly client: string;
    readonly address: string;
    readonly createdAt: string;
    readonly lastUsedAt: string;
    readonly current: boolean;
}
export interface UserState {
    readonly self?: Self;
    readonly notifications?: NotificationSettings;
    readonly drafts?: DraftList;
    readonly sidebar?: SidebarLayout;
    readonly threads?: ThreadPage;
    readonly mentions?: MessageList;
    readonly saved?: SavedMessageList;
    readonly blocks?: GroupMemberPage;
    readonly groups?: GroupPage;
    readonly scheduled?: ScheduledMessagePage;
}
export interface UserStatus {
    readonly emoji?: string;
    readonly text?: string;
    readonly until?: string;
}
export interface ViewClosing {
    readonly all?: boolean | undefined;
    readonly state?: BlockValues | undefined;
}
export interface ViewError {
    readonly controlId?: string;
    readonly message: string;
}
export interface ViewSubmission {
    readonly version: number;
    readonly state?: BlockValues | undefined;
}
export interface ViewSubmissionResult {
    readonly errors: readonly ViewError[];
}
export interface VoterPage {
    readonly userIds: readonly string[];
    readonly nextCursor?: string;
}
export interface WorkingHours {
    readonly days: readonly number[];
    readonly from: string;
    readonly to: string;
    readonly timeZone: string;
}

export interface SearchOptions extends PreviewOptions, PageRange {
    readonly sort?: "newest" | "best" | undefined;
    readonly timeZone?: string | undefined;
    readonly close?: boolean | undefined;
}

export declare class AccessApi extends ApiBase {
    providers(options?: CallOptions): Promise<readonly IdentityProvider[]>;
    leaveFor(providerId: string, options?: CallOptions & {
        readonly prompt?: "login" | undefined;
    }): Promise<ProviderRedirect>;
    returnFrom(providerId: string, response: ProviderCallback, options?: CallOptions): Promise<ConfirmedIdentity>;
    signIn(identity: string, deviceId?: string, options?: CallOptions): Promise<Grant>;
    register(account: IdentityRegistration, options?: CallOptions): Promise<Grant>;
    identities(options?: CallOptions): Promise<readonly Identity[]>;
    link(identity: string, proof: Proof | ProviderProof, options?: CallOptions): Promise<void>;
    unlink(identityId: string, options?: CallOptions): Promise<void>;
    passkeyOptions(options?: CallOptions): Promise<PasskeyOptions>;
    signInByPasskey(response: PasskeyResponse & {
        readonly deviceId?: string | undefined;
    }, options?: CallOptions): Promise<Grant>;
    passkeys(options?: CallOptions): Promise<readonly Passkey[]>;
    preparePasskey(proof: Proof, options?: CallOptions): Promise<PasskeyOptions>;
    preparePasskeyAccount(user: PasskeyUser, options?: CallOptions): Promise<PasskeyOptions>;
    registerByPasskey(account: PasskeyRegistration, options?: CallOptions): Promise<Grant>;
    addPasskey(response: PasskeyResponse, options?: CallOptions): Promise<void>;
    removePasskey(passkeyId: string, options?: CallOptions): Promise<void>;
    signInByTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<Grant>;
    twoFactor(options?: CallOptions): Promise<TwoFactorStatus>;
    prepareTwoFactor(proof: Proof, options?: CallOptions): Promise<TwoFactorSetup>;
    enableTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<readonly string[]>;
    disableTwoFactor(proof: Proof, options?: CallOptions): Promise<void>;
    email(options?: CallOptions): Promise<EmailAddress>;
    changeEmail(change: EmailAddressChange, proof: Proof | ProviderProof, options?: CallOptions): Promise<EmailAddress>;
    verifyEmail(code: string, options?: CallOptions): Promise<EmailAddress>;
    cancelEmailChange(options?: CallOptions): Promise<void>;
    createSignInCode(proof: Proof, options?: CallOptions): Promise<SignInCode>;
    revokeSignInCode(options?: CallOptions): Promise<void>;
    signInCodeAccount(code: string, options?: CallOptions): Promise<SignInCodeAccount>;
    signInByCode(code: string, deviceId?: string, options?: CallOptions): Promise<Grant>;
}
declare function proofBody(proof: Proof | ProviderProof): object;

export declare class EnrollmentApi extends ApiBase {
    constructor(api: KodamaApi, enrollment: string);
    prepareTwoFactor(options?: CallOptions): Promise<TwoFactorSetup>;
    enableTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<EnrolledTwoFactor>;
    preparePasskey(options?: CallOptions): Promise<PasskeyOptions>;
    addPasskey(response: PasskeyResponse, options?: CallOptions): Promise<Grant>;
}

export type Proof = string | PasskeyResponse;
export interface ProviderProof {
    readonly ticket: string;
}

export type TeamPermission = "create_channels" | "invite_members" | "invite_guests" | "export_rooms" | "add_webhooks" | "connect_assistants"
// now also the permission to use a model
// because the type lists the rows of the permission table. No method of the client returns it.
  | "use_model";
export type CreatedUser = Pick<UserAccount, "userId" | "username" | "guest" | "expiresAt">;
export interface UserSearch {
    readonly query?: string | undefined;
    readonly role?: AccountRole | "bot" | undefined;
    readonly status?: "active" | "deactivated" | undefined;
    readonly twoFactor?: boolean | undefined;
    readonly source?: "ldap" | "scim" | "sso" | "local" | undefined;
    readonly activeSince?: string | undefined;
    readonly inactiveSince?: string | undefined;
    readonly sort?: "created" | "name" | "username" | "role" | "status" | "two_factor" | "source" | "last_seen" | undefined;
    readonly order?: "asc" | "desc" | undefined;
}

export declare class ViewsApi extends ApiBase {
    list(tabId?: string, options?: CallOptions): Promise<readonly BotView[]>;
    act(viewId: string, action: BlockAction, options?: CallOptions): Promise<void>;
    submit(viewId: string, submission: ViewSubmission, options?: CallOptions): Promise<ViewSubmissionResult>;
    close(viewId: string, closing?: ViewClosing, options?: CallOptions): Promise<void>;
    home(botId: string, options?: CallOptions): Promise<BotHome>;
    openTab(botId: string, tab: BotTab, options?: CallOptions): Promise<void>;
}

export interface SessionOptions {
    readonly baseUrl?: string | undefined;
    readonly store?: TokenStore | undefined;
    readonly locks?: Locks | undefined;
    readonly fetch?: typeof fetch | undefined;
    readonly strict?: boolean | undefined;
}
export declare class Session implements TokenSource {
    readonly api: KodamaApi;
    constructor(options?: SessionOptions);
    get state(): Readable<SessionState>;
    get user(): User | undefined;
    restore(): Promise<User | undefined>;
    login(credentials: Credentials): Promise<User>;
    register(account: Registration): Promise<User>;
    setUp(account: FirstAccount): Promise<User>;
    resetPassword(reset: PasswordReset): Promise<User>;
    enter(signIn: (api: KodamaApi) => Promise<Grant>): Promise<User>;
    logout(): Promise<void>;
    accessToken(rejected?: string): Promise<AccessToken>;
    close(): void;
}

export interface TokenSessionOptions {
    readonly baseUrl?: string | undefined;
    readonly token: () => Promise<string | {
        accessToken: string;
        expiresIn?: number | undefined;
    }>;
    readonly fetch?: typeof fetch | undefined;
    readonly strict?: boolean | undefined;
}
export interface TokenUrlOptions extends Omit<TokenSessionOptions, "token"> {
    readonly tokenUrl: string;
    readonly tokenFetch?: typeof fetch | undefined;
    readonly signal?: AbortSignal | undefined;
}
export declare class TokenSession implements TokenSource {
    private constructor(...own: any[]);
    readonly api: KodamaApi;
    static open(options: TokenSessionOptions | TokenUrlOptions): Promise<TokenSession>;
    get user(): User | undefined;
    accessToken(rejected?: string): Promise<AccessToken>;
}

export declare class MemoryTokenStore implements TokenStore {
    readonly watch: (listener: () => void) => (() => void);
    load(): Promise<StoredSession | undefined>;
    save(session: StoredSession | undefined): Promise<void>;
}
export declare class IndexedDbTokenStore implements TokenStore {
    constructor(database: Database, key?: string);
    load(): Promise<StoredSession | undefined>;
    save(session: StoredSession | undefined): Promise<void>;
    watch(changed: () => void): () => void;
}

export type SessionState = {
    readonly status: "restoring";
} | {
    readonly status: "signed_out";
} | {
    readonly status: "signed_in";
    readonly user: User;
};
export interface AccessToken {
    readonly value: string;
    readonly expiresAtMs?: number | undefined;
}
export interface TokenSource {
    accessToken(rejected?: string): Promise<AccessToken>;
}
export interface StoredSession {
    readonly user: User;
    readonly accessToken: string;
    readonly refreshToken: string;
    readonly expiresAtMs: number;
    readonly renewAtMs: number;
}
export interface TokenStore {
    load(): Promise<StoredSession | undefined>;
    save(session: StoredSession | undefined): Promise<void>;
    watch(changed: () => void): () => void;
}

declare global {
    interface IDBDatabase {
    }
    interface IDBFactory {
    }
    interface IDBObjectStore {
    }
    interface IDBRequest<T = any> {
    }
    interface IDBTransaction {
    }
    interface LockManager {
    }
    interface PushSubscriptionJSON {
    }
}
export {};

export interface RoomCall extends Call {
    readonly roomId: string;
    readonly state: "ringing" | "active" | "ended";
    readonly ring?: boolean;
    readonly declinedBy?: readonly string[];
}
export interface CallSignal {
    readonly callId: string;
    readonly from: string;
    readonly data: unknown;
}
export interface SignalRefusal extends Refusal {
    readonly callId: string;
    readonly to?: string;
}

export interface LocalChanges {
    readonly pending: Readable<readonly PendingChange[]>;
    edit(message: Message, content: string): PendingChange;
    delete(message: MessageRef, undoMs?: number): PendingChange;
    react(message: MessageRef, reaction: string): PendingChange;
    unreact(message: MessageRef, reaction: string): PendingChange;
    pin(message: MessageRef): PendingChange;
    unpin(message: MessageRef): PendingChange;
    save(message: SavedMessageRef): PendingChange;
    unsave(message: SavedMessageRef): PendingChange;
    follow(message: MessageRef): PendingChange;
    unfollow(message: MessageRef): PendingChange;
    markUnread(message: MessageRef, unread: number): PendingChange;
    discard(clientId: string): boolean;
    flush(): Promise<void>;
}
type SavedMessageRef = Pick<Message, "roomId" | "seq" | "messageId">;
interface ChangeOutboxOptions {
    readonly api: ChangeApi;
    readonly maxEntries: number;
    readonly limits: () => ContentLimits;
    readonly timing: Timing;
    readonly random: () => number;
    readonly onMessage: (message: Message) => void;
    readonly onUnread: (mark: MarkedUnread) => void;
    readonly onRejected: (change: PendingChange) => void;
    readonly onError: (error: Error) => void;
}
declare class ChangeOutbox implements LocalChanges {
    constructor(options: ChangeOutboxOptions);
    get pending(): Readable<readonly PendingChange[]>;
    edit(message: Message, content: string): PendingChange;
    delete(message: MessageRef, undoMs?: number): PendingChange;
    react(message: MessageRef, reaction: string): PendingChange;
    unreact(message: MessageRef, reaction: string): PendingChange;
    pin(message: MessageRef): PendingChange;
    unpin(message: MessageRef): PendingChange;
    save(message: SavedMessageRef): PendingChange;
    unsave(message: SavedMessageRef): PendingChange;
    follow(message: MessageRef): PendingChange;
    unfollow(message: MessageRef): PendingChange;
    markUnread(message: MessageRef, unread: number): PendingChange;
    cancelUnread(roomId: string): void;
    discard(clientId: string): boolean;
    flush(): Promise<void>;
    open(store: OutboxStore<StoredChange>, owner: string): Promise<void>;
    adopt(from: string): Promise<void>;
    close(): Promise<void>;
    connected(): void;
    disconnected(): void;
    confirm(message: Message): void;
}

declare function isPrivate(deed: MessageAction): deed is PrivateMessageAction;
declare function isReplaced({ messageId }: MessageRef, other: MessageRef): boolean;
export declare function withChanges(message: Message, changes: readonly PendingChange[], selfId: string): Message;
declare function isApplied(message: Message, deed: Exclude<MessageAction, PrivateMessageAction>): boolean;
declare function supersedes(later: MessageAction, earlier: MessageAction): boolean;

export type MessageRef = Pick<Message, "roomId" | "seq"> & {
    readonly messageId?: string | undefined;
};
export type MessageAction = {
    readonly kind: "edit";
    readonly content: string;
    readonly rev: number;
    readonly editedAt?: string | undefined;
} | {
    readonly kind: "react" | "unreact";
    readonly reaction: string;
} | {
    readonly kind: "delete" | "pin" | "unpin";
} | PrivateMessageAction
// now also the actions on tasks, approvals and notes
// because a closed set needs a second list and event for each new action. Only the new methods create these.
  | import("@kodama/client").RequestAction | { readonly kind: "shareAsNote" };
export type PrivateMessageAction = {
    readonly kind: "save" | "unsave";
    readonly messageId: string;
} | {
    readonly kind: "follow" | "unfollow";
} | {
    readonly kind: "markUnread";
};
export interface PendingChange extends MessageRef {
    readonly clientId: string;
    readonly deed: MessageAction;
    readonly createdAtMs: number;
    readonly dueAtMs?: number | undefined;
    readonly state: "queued" | "sent" | "stored" | "refused";
    readonly refusal?: ChangeRefusal;
}
export interface ChangeRefusal {
    readonly code: string;
    readonly reason?: string | undefined;
    readonly message: string;
}
export interface StoredChange extends StoredItem, Omit<PendingChange, "state" | "dueAtMs" | "clientId"> {
}

export declare class KodamaClient {
    readonly api: KodamaApi;
    readonly userId: string;
    constructor(options: ClientOptions);
    get connection(): Readable<ConnectionState>;
    get outbox(): Readable<readonly OutboxEntry[]>;
    get calls(): Readable<ReadonlyMap<string, RoomCall>>;
    get changes(): LocalChanges;
    on<K extends keyof KodamaEvents>(event: K, listener: (value: KodamaEvents[K]) => void): () => void;
    start(): void;
    close(): void;
    countUnsent(): Promise<number>;
    forget(): Promise<void>;
    kept(): Promise<void>;
    reconnectNow(): void;
    send(roomId: string, content: string, options?: SendOptions): OutboxEntry;
    acked(clientId: string): Promise<void>;
    retry(clientId: string): void;
    discard(clientId: string): boolean;
    read(roomId: string, seq: number): void;
    typing(roomId: string, isTyping?: boolean): void;
    watchPresence(userIds: readonly string[]): void;
    watchProfiles(userIds: readonly string[]): void;
    focus(roomIds: readonly string[]): void;
    signal(callId: string, to: string, data: unknown): boolean;
    timeline(roomId: string, from?: number): Timeline;
}

export interface ClientOptions {
    readonly session: TokenSource & {
        readonly api: KodamaApi;
        readonly user: User | undefined;
    };
    readonly url?: string | undefined;
    readonly deviceId?: string | undefined;
    readonly outbox?: OutboxStore | undefined;
    readonly changes?: OutboxStore<StoredChange> | undefined;
    readonly cursors?: CursorStore | undefined;
    readonly locks?: Locks | undefined;
    readonly features?: readonly Feature[] | undefined;
    readonly head?: boolean | undefined;
    readonly profiles?: boolean | undefined;
    readonly mentions?: boolean | undefined;
    readonly startAt?: StartAt | undefined;
    readonly maxCatchUp?: number | undefined;
    readonly maxOutbox?: number | undefined;
    readonly webSocket?: typeof WebSocket | undefined;
    readonly polling?: boolean | undefined;
    readonly random?: (() => number) | undefined;
    readonly wakeUps?: EventTarget | undefined;
    readonly isShown?: (() => boolean) | undefined;
    readonly timing?: Partial<Timing> | undefined;
}

export type ConnectionState = {
    readonly status: "idle";
} | {
    readonly status: "connecting";
    readonly attempt: number;
} | {
    readonly status: "online";
    readonly sessionId: string;
    readonly serverId: string;
    readonly transport?: "polling";
} | {
    readonly status: "waiting";
    readonly retryAtMs: number;
    readonly closeCode: number;
    readonly cause: string;
    readonly reason?: "too_many_devices";
} | {
    readonly status: "stopped";
    readonly reason: StopReason;
};
export type StopReason = "closed" | "replaced" | "unauthenticated";
export interface Refusal {
    readonly code: ErrorCode;
    readonly reason?: string | undefined;
    readonly message: string;
    readonly retryAfterMs?: number | undefined;
}
export type ErrorCode = "bad_request" | "not_member" | "too_large" | "rate_limited" | "busy" | "not_found" | "not_allowed" | "unknown_rev" | "internal" | (string & {});
export interface ReadMark {
    readonly roomId: string;
    readonly userId: string;
    readonly seq: number;
}
export interface MarkedUnread {
    readonly roomId: string;
    readonly readSeq: number;
    readonly unread: number;
}
export interface Typing {
    readonly roomId: string;
    readonly userId: string;
    readonly isTyping: boolean;
}
export interface RoomChange {
    readonly roomId: string;
    readonly change: "added" | "removed" | "updated" | "deleted";
    readonly roomType?: RoomType;
    readonly name?: string | null;
    readonly membersCount?: number;
    readonly lastSeq?: number;
    readonly archived?: true;
    readonly slowModeS?: number;
    readonly topic?: string;
    readonly postsFrom?: PostsFrom;
    readonly userId?: string;
    readonly role?: Role;
}
export interface RoomPosition {
    readonly roomId: string;
    readonly lastSeq: number;
    readonly readSeq: number;
    readonly lastRev?: number;
}
export interface RoomHead {
    readonly roomId: string;
    readonly lastSeq: number;
    readonly lastRev: number;
    readonly expiredSeq: number;
    readonly stateRev: string;
    readonly readMarkers: readonly Omit<ReadMark, "roomId">[];
}
export interface Welcome extends EpochChange {
    readonly userId: string;
    readonly deviceId: string;
    readonly sessionId: string;
    readonly serverId: string;
    readonly heartbeatMs: number;
    readonly maxContent: number;
    readonly maxContentOther?: number;
    readonly rooms: readonly RoomPosition[];
    readonly moreRooms: boolean;
    readonly features?: readonly string[];
}
export type Feature = "state" | "focus" | "sidebar" | "calls" | "ephemeral";
export interface MentionStatus {
    readonly roomId: string;
    readonly seq: number;
    readonly userId: string;
    readonly threadSeq?: number;
    readonly status: "none" | "read" | "unread";
}
export interface StateChange {
    readonly changed: "mentions" | "threads" | "saved" | "reminders" | "scheduled" | "room_settings" | "settings" | "blocks" | "all" | (string & {});
    readonly roomId?: string;
}


export declare class KodamaError extends Error {
    readonly name: string;
}
export declare class ProblemError extends KodamaError {
    readonly status: number;
    readonly code: string;
    readonly detail: string;
    readonly retryAfterMs: number | undefined;
    readonly ticket?: string | undefined;
    readonly quota?: ExceededQuota | undefined;
    readonly policy?: string | undefined;
    readonly reason?: string | undefined;
    readonly name = "ProblemError";
    constructor(status: number, code: string, detail: string, retryAfterMs: number | undefined, ticket?: string | undefined, quota?: ExceededQuota | undefined, policy?: string | undefined, reason?: string | undefined);
}
export declare class NetworkError extends KodamaError {
    readonly name = "NetworkError";
}
export declare class UnauthenticatedError extends KodamaError {
    readonly name = "UnauthenticatedError";
}
export declare class RefusedError extends KodamaError {
    readonly code: ErrorCode;
    readonly retryAfterMs?: number | undefined;
    readonly reason?: string | undefined;
    readonly name = "RefusedError";
    constructor(code: ErrorCode, message: string, retryAfterMs?: number | undefined, reason?: string | undefined);
}
export declare class OutboxFullError extends KodamaError {
    readonly name = "OutboxFullError";
}
export declare class ClosedError extends KodamaError {
    readonly name = "ClosedError";
}
declare function toError(error: unknown): Error;

export interface KodamaEvents {
    message: Message;
    changed: Message;
    changeGap: {
        readonly roomId: string;
        readonly lastRev?: number | undefined;
    };
    gap: Gap;
    head: RoomHead;
    restored: RestoredRoom;
    read: ReadMark;
    unread: MarkedUnread;
    mention: MentionStatus;
    state: StateChange;
    sidebar: {
        readonly rev: number;
    };
    ephemeral: EphemeralMessage;
    typing: Typing;
    presence: UserPresence;
    people: readonly User[];
    room: RoomChange;
    call: RoomCall;
    signal: CallSignal;
    signalRefused: SignalRefusal;
    welcome: Welcome;
    outbox: OutboxEntry;
    refused: PendingChange;
    error: Error;
}

export interface UploadOptions extends CallOptions {
    readonly name?: string | undefined;
    readonly onProgress?: ((sentBytes: number) => void) | undefined;
    readonly onUpload?: ((upload: string) => void) | undefined;
    readonly upload?: string | undefined;
}
export interface DownloadOptions extends CallOptions {
    readonly onProgress?: ((receivedBytes: number) => void) | undefined;
}
export interface PageRange {
    readonly limit?: number | undefined;
    readonly cursor?: string | undefined;
}
export interface CallOptions {
    readonly signal?: AbortSignal | undefined;
}

export interface Watch {
    end(): void;
}
interface EventRefusal extends Refusal {
    readonly name?: string | undefined;
    readonly retryAfterMs?: number | undefined;
}
type Host = import("@kodama/client").KodamaClient;
export type { LiveEvents };
declare class LiveEvents {
    private constructor(...own: any[]);
    watch(roomId: string, listener: (event: LiveEvent) => void, onError?: (refusal: EventRefusal) => void): Watch;
    send(roomId: string, name: string, data: unknown, { keep }?: {
        readonly keep?: Keep | undefined;
    }): boolean;
}
export declare function liveEvents(client: Host): LiveEvents;
export {};

export type Keep = "last" | "here";
export interface LiveEvent {
    readonly roomId: string;
    readonly name: string;
    readonly data: unknown;
    readonly keep?: Keep;
    readonly userId?: string;
    readonly from?: string;
    readonly timestamp?: string;
    readonly missed?: number;
}
export interface NewEvent {
    readonly roomId: string;
    readonly name: string;
    readonly data: unknown;
    readonly keep?: "last" | undefined;
}

export declare class MemoryOutboxStore<Item extends StoredItem = StoredEntry> implements OutboxStore<Item> {
    load(owner: string): Promise<readonly Item[]>;
    put(entry: Item): Promise<void>;
    remove(clientId: string): Promise<void>;
    owners(): Promise<readonly string[]>;
    adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
    clear(): Promise<void>;
}
export declare class IndexedDbOutboxStore<Item extends StoredItem = StoredEntry> implements OutboxStore<Item> {
    constructor(database: Database, userId: string);
    load(owner: string): Promise<readonly Item[]>;
    put(entry: Item): Promise<void>;
    remove(clientId: string): Promise<void>;
    owners(): Promise<readonly string[]>;
    adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
    clear(): Promise<void>;
}

export type OutboxState = "queued" | "sent" | "acked" | "confirmed" | "refused";
export interface OutboxEntry extends Placement, SendExtras {
    readonly clientId: string;
    readonly roomId: string;
    readonly content: string;
    readonly messageType: string;
    readonly files?: readonly Attachment[] | undefined;
    readonly createdAtMs: number;
    readonly state: OutboxState;
    readonly busyReason?: string | undefined;
    readonly seq?: number;
    readonly refusal?: Refusal;
}
export interface SendOptions extends Placement, SendExtras {
    readonly messageType?: string | undefined;
    readonly files?: readonly Attachment[] | undefined;
    readonly clientId?: string | undefined;
}
export interface StoredItem {
    readonly clientId: string;
    readonly owner: string;
    readonly order: number;
}
export interface StoredEntry extends StoredItem, Placement, SendExtras {
    readonly roomId: string;
    readonly content: string;
    readonly messageType: string;
    readonly files?: readonly Attachment[] | undefined;
    readonly createdAtMs: number;
    readonly refusal?: Refusal;
}
export interface OutboxStore<Item extends StoredItem = StoredEntry> {
    load(owner: string): Promise<readonly Item[]>;
    put(entry: Item): Promise<void>;
    remove(clientId: string): Promise<void>;
    owners(): Promise<readonly string[]>;
    adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
    clear(): Promise<void>;
}

export interface PageAttentionOptions {
    readonly idleMs?: number;
    readonly needsFocus?: boolean;
}
export declare function pageAttention({ idleMs, needsFocus, }?: PageAttentionOptions): Readable<boolean>;

export interface Timing {
    readonly backoffBaseMs: number;
    readonly backoffCapMs: number;
    readonly stableAfterMs: number;
    readonly welcomeTimeoutMs: number;
    readonly silenceGraceMs: number;
    readonly ackTimeoutMs: number;
    readonly confirmTimeoutMs: number;
    readonly syncTimeoutMs: number;
    readonly signalIntervalMs: number;
    readonly typingRepeatMs: number;
    readonly typingExpiryMs: number;
    readonly adoptEveryMs: number;
    readonly deviceWaitMs: number;
    readonly storeWaitMs: number;
}
export declare const DEFAULT_TIMING: Timing;
declare class Timer {
    get isSet(): boolean;
    set(delayMs: number, task: () => void): void;
    stop(): void;
}
declare function monotonicMs(): number;
declare function sleep(ms: number, signal?: AbortSignal): Promise<void>;

export interface Readable<T> {
    readonly get: () => T;
    readonly subscribe: (listener: () => void) => () => void;
}

export declare function randomUuid(): string;
declare function isUuid(text: string): boolean;

type StoreName = "session" | "outbox" | "leases";
declare const OUTBOX_BY_OWNER = "by_owner";
type Mode = "readonly" | "readwrite";
type Durability = "default" | "relaxed" | "strict";
export declare class Database {
    constructor(factory: IDBFactory, name?: string, create?: (database: IDBDatabase) => void);
    isAvailable(): Promise<boolean>;
    run<T>(store: StoreName, mode: Mode, work: (store: IDBObjectStore) => Promise<T>, durability?: Durability): Promise<T>;
    begin(stores: string[], mode: Mode, options?: {
        readonly durability?: Durability;
    }): Promise<IDBTransaction>;
}
export declare function promisifyRequest<T>(request: IDBRequest<T>): Promise<T>;
export {};

export declare class WebLocks implements Locks {
    constructor(manager: LockManager);
    hold<T>(name: string, task: () => Promise<T>): Promise<T>;
    take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}
export declare class LocalLocks implements Locks {
    hold<T>(name: string, task: () => Promise<T>): Promise<T>;
    take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}
export declare class LeaseLocks implements Locks {
    constructor(database: Database);
    hold<T>(name: string, task: () => Promise<T>): Promise<T>;
    take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}

export interface Locks {
    hold<T>(name: string, task: () => Promise<T>): Promise<T>;
    take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}

export declare class StreamReader implements Readable<StreamState> {
    readonly get: () => StreamState;
    readonly subscribe: (listener: () => void) => (() => void);
    constructor(client: KodamaClient, roomId: string, seq: number);
    close(): void;
}

export declare class StreamWriter {
    private constructor(...own: any[]);
    readonly message: Message;
    static start(api: KodamaApi, roomId: string, options?: Partial<NewStream>): Promise<StreamWriter>;
    append(text: string): void;
    finish({ content, buttons }?: StreamResult): Promise<Message>;
}

export declare class MemoryCursors implements CursorStore {
    constructor(cursors?: Iterable<readonly [string, number]>);
    load(): Promise<ReadonlyMap<string, number>>;
    put(roomId: string, seq: number): void;
    remove(roomId: string): void;
}

export interface Gap {
    readonly roomId: string;
    readonly fromSeq: number;
    readonly toSeq: number;
}
export interface RestoredRoom {
    readonly roomId: string;
    readonly lastSeq: number;
}
export interface EpochChange {
    readonly epoch?: string;
    readonly epochLost?: boolean;
    readonly survivingRooms?: readonly {
        readonly roomId: string;
        readonly lastSeq: number;
        readonly lastRev: number;
    }[];
}
export type StartAt = "live" | "beginning";
export interface CursorStore {
    load(): Promise<ReadonlyMap<string, number>>;
    put(roomId: string, seq: number): void;
    remove(roomId: string): void;
    loadEpoch?(): Promise<string | undefined>;
    putEpoch?(epoch: string | undefined): void;
}

export declare class ChannelPreview {
    constructor(client: KodamaClient, options?: ReplyOptions);
    open(roomId: string, from?: number): Timeline;
}

interface TrackedMessages {
    first(): number | undefined;
    all?(): readonly Message[];
    replace(states: readonly Message[]): void;
    reload(): void;
    fetched?(): void;
    since(range: ChangeRange): Promise<ChangePage>;
}
declare class MessageChangeTracker implements ChangeListener {
    constructor(feed: ChangeFeed, roomId: string, messages: TrackedMessages);
    get currentRev(): number | undefined;
    reset(rev?: number): void;
    joined(rev?: number): void;
    connected(rev: number | undefined): void;
    observe(rev: number): void;
    clear(): void;
    changed({ afterRev, rev, messages }: ChangesFrame): void;
    updated(message: Message): void;
    held(): readonly HeldVersion[];
    close(): void;
}
export declare function mergeNewer(current: Message, state: Message): Message;

declare const FIRST_PAGE_SIZE = 50;
declare const PAGE_SIZE = 100;
export declare function firstPage(from?: number): HistoryRange;
declare function alignedPageBefore(seq: number): HistoryRange;

type ThreadSource = Omit<TimelineSource, "api"> & {
    readonly api: TimelineSource["api"] & {
        readonly changes: {
            message(roomId: string, seq: number): Promise<Message>;
        };
    };
};
export declare class Thread implements Readable<ThreadView> {
    readonly roomId: string;
    readonly rootSeq: number;
    readonly get: () => ThreadView;
    readonly subscribe: (listener: () => void) => () => void;
    constructor(of: {
        source(): ThreadSource;
    }, roomId: string, rootSeq: number, aroundSeq?: number);
    loadBefore(): Promise<void>;
    loadAfter(): Promise<void>;
    loadAround(seq: number): Promise<void>;
    loadNewest(): Promise<void>;
    retry(): void;
    advance(lastSeq: number, lastRev: number): void;
    close(): void;
}

interface TimelineSource extends ReplyOptions {
    readonly api: Pick<KodamaApi, "messages"> & {
        readonly changes: Pick<MessageChangesApi, "since">;
    };
    readonly fetchPage?: PageFetcher | undefined;
    readonly retained?: (roomId: string) => RetainedRoom | undefined;
    readonly restoring?: Promise<void> | undefined;
    readonly userId: string;
    readonly changes: ChangeFeed;
    readonly pendingChanges: Readable<readonly PendingChange[]>;
    readonly outbox: Readable<readonly OutboxEntry[]>;
    on<K extends keyof KodamaEvents>(event: K, listener: (value: KodamaEvents[K]) => void): () => void;
}
declare function pageFetcher({ api, fetchPage }: TimelineSource): PageFetcher;
export declare class Timeline implements Readable<TimelineView> {
    private constructor(...own: any[]);
    readonly roomId: string;
    readonly get: () => TimelineView;
    readonly subscribe: (listener: () => void) => () => void;
    loadBefore(): Promise<void>;
    loadAfter(): Promise<void>;
    loadNewest(): Promise<void>;
    loadAround(seq: number): Promise<void>;
    reading(seq: number): void;
    retry(): void;
    advance(lastSeq: number, lastRev: number): void;
    close(): void;
}

export declare class TimelineCache {
    constructor(client: KodamaClient, options?: TimelineCacheOptions);
    open(roomId: string, from?: number): Timeline;
    prefetch(roomId: string, signal?: AbortSignal): Promise<void>;
    keep(roomId: string): void;
    has(roomId: string): boolean;
    message(roomId: string, seq: number): Message | undefined;
}

export interface ThreadView extends TimelineView {
    readonly root?: Message;
}
export interface TimelineView {
    readonly status: "loading" | "ready" | "failed";
    readonly messages: readonly Message[];
    readonly skippedSeq?: number;
    readonly pending: readonly OutboxEntry[];
    readonly hasBefore: boolean;
    readonly expiredSeq?: number;
    readonly loadingBefore: boolean;
    readonly hasAfter: boolean;
    readonly loadingAfter: boolean;
    readonly error?: Error;
}
export interface TimelineSnapshot extends Pick<TimelineView, "messages" | "skippedSeq" | "hasBefore" | "hasAfter"> {
    readonly roomId: string;
    readonly rev: number;
    readonly expiredSeq: number;
    readonly epoch?: string | undefined;
}
export interface TimelineStore {
    load(): Promise<readonly TimelineSnapshot[]>;
    put(snapshot: TimelineSnapshot): void;
    remove(roomId: string): void;
}
export type PageFetcher = (roomId: string, range: HistoryRange, options: {
    readonly signal: AbortSignal;
    readonly isFirst: boolean;
}) => Promise<MessagePage>;
export interface ReplyOptions {
    readonly skipReplies?: boolean | undefined;
    readonly lastSeqOf?: ((roomId: string) => number | undefined) | undefined;
}
export interface TimelineCacheOptions extends ReplyOptions {
    readonly fetchPage?: PageFetcher | undefined;
    readonly store?: TimelineStore | undefined;
}

declare abstract class ApiBase {
    protected constructor(...own: any[]);
}
type ApiClass = {
    readonly prototype: ApiBase;
};
declare function applyMixins(target: ApiClass, mixins: readonly ApiClass[]): void;
export {};

declare abstract class AdminComplianceMethods extends ApiBase {
    archive(userId: string, options?: CallOptions): Promise<Blob>;
    holds(options?: CallOptions): Promise<readonly LegalHold[]>;
    hold(subject: ({
        readonly roomId: string;
    } | {
        readonly userId: string;
    }) & {
        readonly reason: string;
    }, options?: CallOptions): Promise<LegalHold>;
    releaseHold(holdId: string, options?: CallOptions): Promise<void>;
    archiveOfHold(holdId: string, options?: CallOptions): Promise<Blob>;
}

declare abstract class ComplianceMethods extends ApiBase {
    archive(options?: CallOptions): Promise<Blob>;
    retention(roomId: string, options?: CallOptions): Promise<Retention>;
    setRetention(roomId: string, retentionDays: number | undefined, options?: CallOptions): Promise<Retention>;
}

declare abstract class AdminImportExportMethods extends ApiBase {
    beginImport(file: Blob, options?: UploadOptions & {
        readonly dryRun?: boolean;
    }): Promise<Import>;
    import(importId: string, options?: CallOptions): Promise<Import>;
    beginExport(format: "html" | "mattermost" | "kodama", options?: CallOptions): Promise<Export & {
        readonly url: string;
    }>;
    export(exportId: string, options?: CallOptions): Promise<Export>;
}

declare abstract class ImportExportMethods extends ApiBase {
    exportRoom(roomId: string, format: "html" | "mattermost" | "kodama", options?: DownloadOptions): Promise<Blob>;
}

declare abstract class WebhookMethods extends ApiBase {
    integrations(roomId: string, options?: CallOptions): Promise<Integrations>;
    outgoingWebhooks(roomId: string, options?: CallOptions): Promise<readonly OutgoingWebhook[]>;
    addOutgoingWebhook(roomId: string, url: string, options?: CallOptions): Promise<CreatedOutgoingWebhook>;
    confirmOutgoingWebhook(roomId: string, listenerId: string, options?: CallOptions): Promise<void>;
    removeOutgoingWebhook(roomId: string, listenerId: string, options?: CallOptions): Promise<void>;
    failedDeliveries(roomId: string, listenerId: string, options?: CallOptions): Promise<readonly FailedDelivery[]>;
    retryFailedDeliveries(roomId: string, listenerId: string, options?: CallOptions): Promise<void>;
    webhooks(roomId: string, options?: CallOptions): Promise<readonly IncomingWebhook[]>;
    makeWebhook(roomId: string, name: string, options?: CallOptions & {
        readonly url?: string | undefined;
    }): Promise<CreatedIncomingWebhook>;
    endWebhook(roomId: string, webhookId: string, options?: CallOptions): Promise<void>;
}

declare abstract class AdminInvitationMethods extends ApiBase {
    previewPeople(list: Blob, options?: CallOptions & {
        readonly encoding?: ListEncoding | undefined;
    }): Promise<UserListPreview>;
}

declare abstract class InvitationMethods extends ApiBase {
    invite(invite?: InviteRequest, options?: CallOptions): Promise<NewInvite>;
    sendInvites(request: EmailInviteRequest, options?: CallOptions): Promise<readonly Invite[]>;
    invites(options?: CallOptions): Promise<readonly Invite[]>;
    endInvite(inviteId: string, options?: CallOptions): Promise<void>;
    invitation(code: string, options?: CallOptions): Promise<Invitation>;
    acceptInvite(code: string, options?: CallOptions): Promise<void>;
}

declare abstract class McpMethods extends ApiBase {
    mcpClients(options?: CallOptions): Promise<readonly McpClient[]>;
    addMcpClient(name: string, options?: CallOptions): Promise<CreatedMcpClient>;
    removeMcpClient(assistantId: string, options?: CallOptions): Promise<void>;
    mcpConsent(request: string, options?: CallOptions): Promise<McpConsent>;
    approveMcpConsent(request: string, scope: McpScope, options?: CallOptions): Promise<{
        readonly redirectUrl: string;
    }>;
}

declare abstract class MessageMethods extends ApiBase {
    sendMessage(roomId: string, message: NewMessage, options?: CallOptions): Promise<Accepted>;
    messages(roomId: string, range?: HistoryRange, options?: PreviewOptions): Promise<MessagePage>;
    markRead(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    markMentionsRead(roomId: string, which: {
        readonly seqs: readonly number[];
    } | {
        readonly all: true;
    }, options?: CallOptions): Promise<void>;
    mentions(range?: PageRange, options?: CallOptions): Promise<MessageList>;
    cursors(deviceId: string, options?: CallOptions): Promise<readonly DeviceCursor[]>;
    putCursors(deviceId: string, cursors: Readonly<Record<string, number>>, options?: CallOptions): Promise<void>;
}

declare abstract class NotificationMethods extends ApiBase {
    pushOffer(options?: CallOptions): Promise<PushCapabilities>;
    devices(options?: CallOptions): Promise<readonly Device[]>;
    subscribeDevice(deviceId: string, subscription: PushRequest, options?: CallOptions): Promise<void>;
    unsubscribeDevice(deviceId: string, options?: CallOptions): Promise<void>;
    notificationSettings(options?: CallOptions): Promise<NotificationSettings>;
    setNotificationSettings(settings: NotificationSettings, options?: CallOptions): Promise<void>;
    setNotificationKeywords(keywords: readonly string[], options?: CallOptions): Promise<void>;
    pauseNotifications(until: string, options?: CallOptions): Promise<void>;
    resumeNotifications(options?: CallOptions): Promise<void>;
    setLargeChannelLevel(level: LargeChannelLevel | "default", options?: CallOptions): Promise<void>;
    roomNotificationSettings(roomId: string, options?: CallOptions): Promise<RoomNotificationSettings>;
    setRoomNotificationSettings(roomId: string, settings: RoomNotificationSettings, options?: CallOptions): Promise<void>;
    messageDelivery(roomId: string, seq: number, options?: CallOptions): Promise<MessageDelivery>;
    sendTestNotification(options?: CallOptions): Promise<readonly DeviceDelivery[]>;
    emailNotificationSettings(options?: CallOptions): Promise<EmailNotificationSettings>;
    setLocale(language: string, timeZone: string, options?: CallOptions): Promise<void>;
    changeEmailNotificationSettings(change: Omit<EmailNotificationChange, "language"> & {
        readonly language?: string;
    }, options?: CallOptions): Promise<void>;
}

declare abstract class RoomMethods extends ApiBase {
    createRoom(room: NewRoom & {
        readonly unique?: boolean | undefined;
        readonly equalRights?: boolean | undefined;
    }, options?: CallOptions): Promise<Room>;
    rooms(range?: RoomRange, options?: CallOptions): Promise<RoomPage>;
    room(roomId: string, options?: CallOptions & {
        readonly include?: readonly "threads"[] | undefined;
    }): Promise<Room>;
    updateRoom(roomId: string, change: {
        readonly name?: string | undefined;
        readonly archived?: boolean | undefined;
        readonly eventsFrom?: EventsFrom | undefined;
        readonly slowModeS?: number | undefined;
        readonly topic?: string | undefined;
        readonly postsFrom?: PostsFrom | undefined;
        readonly makePrivate?: boolean | undefined;
    }, options?: CallOptions): Promise<Room>;
    deleteRoom(roomId: string, options?: CallOptions): Promise<void>;
    channels(text?: string, options?: CallOptions): Promise<readonly Channel[]>;
    join(roomId: string, options?: CallOptions): Promise<void>;
    leave(roomId: string, options?: CallOptions): Promise<void>;
    members(roomId: string, range?: PageRange, options?: CallOptions): Promise<MemberPage>;
    events(roomId: string, range?: EventRange, options?: CallOptions): Promise<EventPage>;
    putMember(roomId: string, userId: string, role?: Role, options?: CallOptions): Promise<void>;
    setDirectMembership(roomId: string, userId: string, direct: boolean, options?: CallOptions): Promise<void>;
    removeMember(roomId: string, userId: string, options?: CallOptions): Promise<void>;
    sidebar(options?: CallOptions): Promise<SidebarLayout>;
    setSidebar(sidebar: SidebarLayout, options?: CallOptions): Promise<SidebarLayout>;
}

declare abstract class SavedMessageMethods extends ApiBase {
    saveMessage(messageId: string, options?: CallOptions): Promise<void>;
    unsaveMessage(messageId: string, options?: CallOptions): Promise<void>;
    savedMessages(range?: PageRange, options?: CallOptions): Promise<SavedMessageList>;
    setReminder(messageId: string, remindAt: string, options?: CallOptions): Promise<void>;
}

declare abstract class SearchMethods extends ApiBase {
    search(text: string, options?: SearchOptions): Promise<SearchResultPage>;
}

declare abstract class AdminSignInMethods extends ApiBase {
    createTokens(users: readonly string[] | {
        readonly externalIds: readonly string[];
    }, expiresIn?: number, options?: CallOptions): Promise<readonly {
        readonly userId: string;
        readonly accessToken: string;
        readonly expiresIn?: number;
    }[]>;
    resetPassword(userId: string, options?: CallOptions & {
        readonly language?: string | undefined;
    }): Promise<ResetLink>;
    disableTwoFactor(userId: string, options?: CallOptions): Promise<void>;
    signIns(userId: string, options?: CallOptions): Promise<readonly UserSession[]>;
    credentials(userId: string, cursor?: string, options?: CallOptions): Promise<CredentialPage>;
    revokeCredential(userId: string, credentialId: string, options?: CallOptions): Promise<void>;
    endSignIn(userId: string, signInId?: string, options?: CallOptions): Promise<void>;
    identities(userId: string, options?: CallOptions): Promise<readonly Identity[]>;
    expectIdentity(userId: string, expected: ExpectedIdentity, options?: CallOptions): Promise<readonly Identity[]>;
    endIdentity(userId: string, identityId: string, options?: CallOptions): Promise<void>;
}

declare abstract class SignInMethods extends ApiBase {
    server(options?: CallOptions): Promise<ServerInfo>;
    setUp(account: FirstAccount, options?: CallOptions): Promise<Grant>;
    register(account: Registration, options?: CallOptions): Promise<Grant>;
    login(credentials: Credentials, options?: CallOptions): Promise<Grant>;
    resetPassword(reset: PasswordReset, options?: CallOptions): Promise<Grant>;
    askForReset(name: string, language?: string, options?: CallOptions): Promise<void>;
    askToJoin(email: string, language?: string, options?: CallOptions): Promise<void>;
    refresh(refreshToken: string, options?: CallOptions): Promise<Grant>;
    logout(refreshToken: string, options?: CallOptions): Promise<void>;
    signIns(options?: CallOptions): Promise<readonly UserSession[]>;
    endSignIn(signInId: string, options?: CallOptions): Promise<void>;
    endOtherSignIns(options?: CallOptions): Promise<void>;
    changePassword(proof: Proof, newPassword: string, options?: CallOptions): Promise<void>;
}

declare abstract class AdminUserMethods extends ApiBase {
    createUsers(users: readonly {
        readonly username?: string | undefined;
        readonly displayName?: string | undefined;
        readonly externalId?: string | undefined;
        readonly email?: string | undefined;
        readonly guest?: boolean | undefined;
        readonly managed?: boolean | undefined;
        readonly data?: Readonly<Record<string, unknown>> | undefined;
        readonly expiresAt?: string | undefined;
    }[], options?: CallOptions & {
        readonly rejectExisting?: boolean | undefined;
    }): Promise<readonly CreatedUser[]>;
    nameAdmins(usernames: readonly string[], options?: CallOptions): Promise<readonly string[]>;
    people(range?: PageRange & UserSearch, options?: CallOptions): Promise<UserAccountPage>;
    applyUserAction(action: UserAction, options?: CallOptions): Promise<readonly UserActionResult[]>;
    changePerson(userId: string, change: UserAccountChange, options?: CallOptions): Promise<UserAccount>;
    removePerson(userId: string, messages?: "keep" | "delete", options?: CallOptions): Promise<void>;
}

declare abstract class UserMethods extends ApiBase {
    me(options?: CallOptions): Promise<Self>;
    myState<Part extends keyof UserState>(include: readonly Part[], options?: CallOptions): Promise<Required<Pick<UserState, Part>>>;
    profileChanges(cursor?: string, options?: CallOptions): Promise<ChangedProfiles>;
    updateMe(change: ProfileChange, options?: CallOptions): Promise<Self>;
    setPicture(picture: Blob, options?: CallOptions): Promise<Self>;
    removePicture(options?: CallOptions): Promise<Self>;
    findUsers(text: string, options?: CallOptions & {
        readonly limit?: number | undefined;
        readonly roomId?: string | undefined;
    }): Promise<readonly User[]>;
    users(userIds: readonly string[], options?: CallOptions): Promise<readonly User[]>;
    user(userId: string, options?: CallOptions): Promise<User>;
    userProfile(userId: string, options?: CallOptions): Promise<UserProfile>;
    directory(range?: {
        readonly query?: string | undefined;
        readonly cursor?: string | undefined;
        readonly limit?: number | undefined;
    }, options?: CallOptions): Promise<DirectoryPage>;
    presence(userId: string, options?: CallOptions): Promise<UserPresence>;
}

export {};
