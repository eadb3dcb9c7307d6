// Everything that @kodama/client exported. Not exported are the declarations that others need.
export declare class AccessApi {
    private constructor(...own: any[]);
    providers(options?: CallOptions): Promise<readonly Provider[]>;
    leaveFor(providerId: string, options?: CallOptions): Promise<WayToProvider>;
    returnFrom(providerId: string, answer: ProviderAnswer, options?: CallOptions): Promise<ConfirmedIdentity>;
    signIn(identity: string, deviceId?: string, options?: CallOptions): Promise<Grant>;
    register(account: IdentityRegistration, options?: CallOptions): Promise<Grant>;
    identities(options?: CallOptions): Promise<readonly Identity[]>;
    link(identity: string, proof: Proof, options?: CallOptions): Promise<void>;
    unlink(identityId: string, options?: CallOptions): Promise<void>;
    passkeyOptions(options?: CallOptions): Promise<PasskeyOptions>;
    signInByPasskey(answer: PasskeyAnswer & {
        readonly deviceId?: string | undefined;
    }, options?: CallOptions): Promise<Grant>;
    passkeys(options?: CallOptions): Promise<readonly Passkey[]>;
    preparePasskey(proof: Proof, options?: CallOptions): Promise<PasskeyOptions>;
    preparePasskeyAccount(person: PasskeyPerson, options?: CallOptions): Promise<PasskeyOptions>;
    registerByPasskey(account: PasskeyRegistration, options?: CallOptions): Promise<Grant>;
    addPasskey(answer: PasskeyAnswer, options?: CallOptions): Promise<void>;
    removePasskey(passkeyId: string, options?: CallOptions): Promise<void>;
    signInBySecondStep(ticket: string, code: string, options?: CallOptions): Promise<Grant>;
    secondStep(options?: CallOptions): Promise<SecondStep>;
    prepareSecondStep(password: string, options?: CallOptions): Promise<SecondStepSetup>;
    turnSecondStepOn(ticket: string, code: string, options?: CallOptions): Promise<readonly string[]>;
    turnSecondStepOff(password: string, options?: CallOptions): Promise<void>;
}
declare function proofBody(proof: Proof): object;

export interface ApiOptions {
    readonly baseUrl?: string | undefined;
    readonly tokens?: TokenSource | undefined;
    readonly inNameOf?: string | undefined;
    readonly fetch?: typeof fetch | undefined;
    readonly timeoutMs?: number | undefined;
}
export declare class KodamaApi {
    readonly baseUrl: string;
    readonly admin: AdminApi;
    readonly access: AccessApi;
    readonly changes: MessageChangesApi;
    readonly threads: ThreadsApi;
    readonly files: FilesApi;
    readonly emoji: EmojiApi;
    readonly bots: BotsApi;
    constructor(options?: ApiOptions);
    server(options?: CallOptions): Promise<ServerDoor>;
    setUp(account: FirstAccount, options?: CallOptions): Promise<Grant>;
    register(account: Registration, options?: CallOptions): Promise<Grant>;
    login(credentials: Credentials, options?: CallOptions): Promise<Grant>;
    resetPassword(reset: PasswordReset, options?: CallOptions): Promise<Grant>;
    askForReset(name: string, language?: "en" | "ja", options?: CallOptions): Promise<void>;
    askToJoin(email: string, language?: "en" | "ja", options?: CallOptions): Promise<void>;
    refresh(refreshToken: string, options?: CallOptions): Promise<Grant>;
    logout(refreshToken: string, options?: CallOptions): Promise<void>;
    signIns(options?: CallOptions): Promise<readonly SignIn[]>;
    endSignIn(signInId: string, options?: CallOptions): Promise<void>;
    endOtherSignIns(options?: CallOptions): Promise<void>;
    changePassword(proof: Proof, newPassword: string, options?: CallOptions): Promise<void>;
    me(options?: CallOptions): Promise<Self>;
    updateMe(change: ProfileChange, options?: CallOptions): Promise<Self>;
    setPicture(picture: Blob, options?: CallOptions): Promise<Self>;
    removePicture(options?: CallOptions): Promise<Self>;
    findUsers(text: string, options?: CallOptions & {
        readonly limit?: number | undefined;
    }): Promise<readonly User[]>;
    user(userId: string, options?: CallOptions): Promise<User>;
    presence(userId: string, options?: CallOptions): Promise<UserPresence>;
    invite(invite?: InviteRequest, options?: CallOptions): Promise<NewInvite>;
    sendInvites(letters: LetterRequest, options?: CallOptions): Promise<readonly Invite[]>;
    invites(options?: CallOptions): Promise<readonly Invite[]>;
    endInvite(inviteId: string, options?: CallOptions): Promise<void>;
    invitation(code: string, options?: CallOptions): Promise<Invitation>;
    acceptInvite(code: string, options?: CallOptions): Promise<void>;
    createRoom(room: NewRoom, options?: CallOptions): Promise<Room>;
    rooms(range?: RoomRange, options?: CallOptions): Promise<RoomPage>;
    room(roomId: string, options?: CallOptions): Promise<Room>;
    updateRoom(roomId: string, change: {
        readonly name?: string | undefined;
        readonly archived?: boolean | undefined;
        readonly eventsFrom?: EventsFrom | undefined;
    }, options?: CallOptions): Promise<Room>;
    deleteRoom(roomId: string, options?: CallOptions): Promise<void>;
    channels(text?: string, options?: CallOptions): Promise<readonly Channel[]>;
    join(roomId: string, options?: CallOptions): Promise<void>;
    leave(roomId: string, options?: CallOptions): Promise<void>;
    members(roomId: string, range?: PageRange, options?: CallOptions): Promise<MemberPage>;
    events(roomId: string, range?: EventRange, options?: CallOptions): Promise<EventPage>;
    putMember(roomId: string, userId: string, role?: Role, options?: CallOptions): Promise<void>;
    removeMember(roomId: string, userId: string, options?: CallOptions): Promise<void>;
    sendMessage(roomId: string, message: NewMessage, options?: CallOptions): Promise<Accepted>;
    messages(roomId: string, range?: HistoryRange, options?: CallOptions): Promise<MessagePage>;
    markRead(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    mentions(range?: PageRange, options?: CallOptions): Promise<MessageList>;
    search(text: string, options?: SearchOptions): Promise<FoundMessages>;
    saveMessage(messageId: string, options?: CallOptions): Promise<void>;
    unsaveMessage(messageId: string, options?: CallOptions): Promise<void>;
    savedMessages(range?: PageRange, options?: CallOptions): Promise<MessageList>;
    pushOffer(options?: CallOptions): Promise<PushOffer>;
    devices(options?: CallOptions): Promise<readonly Device[]>;
    subscribeDevice(deviceId: string, subscription: PushRequest, options?: CallOptions): Promise<void>;
    unsubscribeDevice(deviceId: string, options?: CallOptions): Promise<void>;
    notificationSettings(options?: CallOptions): Promise<NotificationSettings>;
    setNotificationSettings(settings: NotificationSettings, options?: CallOptions): Promise<void>;
    roomNotificationSettings(roomId: string, options?: CallOptions): Promise<RoomNotificationSettings>;
    setRoomNotificationSettings(roomId: string, settings: RoomNotificationSettings, options?: CallOptions): Promise<void>;
    archive(options?: CallOptions): Promise<Blob>;
    retention(roomId: string, options?: CallOptions): Promise<Retention>;
    assistants(options?: CallOptions): Promise<readonly Assistant[]>;
    addAssistant(name: string, options?: CallOptions): Promise<AddedAssistant>;
    removeAssistant(assistantId: string, options?: CallOptions): Promise<void>;
    listeners(roomId: string, options?: CallOptions): Promise<readonly Listener[]>;
    addListener(roomId: string, url: string, options?: CallOptions): Promise<AddedListener>;
    removeListener(roomId: string, listenerId: string, options?: CallOptions): Promise<void>;
    untold(roomId: string, listenerId: string, options?: CallOptions): Promise<readonly Untold[]>;
    exportRoom(roomId: string, format: "html" | "mattermost" | "kodama", options?: DownloadOptions): Promise<Blob>;
    tellAgain(roomId: string, listenerId: string, options?: CallOptions): Promise<void>;
    webhooks(roomId: string, options?: CallOptions): Promise<readonly Webhook[]>;
    makeWebhook(roomId: string, name: string, options?: CallOptions & {
        readonly url?: string | undefined;
    }): Promise<AddedWebhook>;
    endWebhook(roomId: string, webhookId: string, options?: CallOptions): Promise<void>;
    setRetention(roomId: string, retentionDays: number | undefined, options?: CallOptions): Promise<Retention>;
    cursors(deviceId: string, options?: CallOptions): Promise<readonly DeviceCursor[]>;
    putCursors(deviceId: string, cursors: Readonly<Record<string, number>>, options?: CallOptions): Promise<void>;
    stats(options?: CallOptions): Promise<Stats>;
}
export declare class AdminApi {
    private constructor(...own: any[]);
    readonly rooms: RoomCareApi;
    readonly bots: BotCareApi;
    createUsers(users: readonly {
        readonly username: string;
        readonly displayName?: string | undefined;
        readonly externalId?: string | undefined;
    }[], options?: CallOptions): Promise<readonly {
        readonly userId: string;
        readonly username: string;
    }[]>;
    createTokens(userIds: readonly string[], expiresIn?: number, options?: CallOptions): Promise<readonly {
        readonly userId: string;
        readonly accessToken: string;
        readonly expiresIn?: number;
    }[]>;
    nameAdmins(usernames: readonly string[], options?: CallOptions): Promise<readonly string[]>;
    people(range?: PageRange & {
        readonly query?: string | undefined;
    }, options?: CallOptions): Promise<PersonPage>;
    changePerson(userId: string, change: PersonChange, options?: CallOptions): Promise<Person>;
    beginImport(file: Blob, options?: UploadOptions & {
        readonly dryRun?: boolean;
    }): Promise<Import>;
    import(importId: string, options?: CallOptions): Promise<Import>;
    beginExport(format: "html" | "mattermost" | "kodama", options?: CallOptions): Promise<Export & {
        readonly url: string;
    }>;
    export(exportId: string, options?: CallOptions): Promise<Export>;
    previewPeople(list: Blob, options?: CallOptions & {
        readonly encoding?: ListEncoding | undefined;
    }): Promise<PeoplePreview>;
    resetPassword(userId: string, options?: CallOptions & {
        readonly language?: "en" | "ja" | undefined;
    }): Promise<ResetLink>;
    takeSecondStepAway(userId: string, options?: CallOptions): Promise<void>;
    removePerson(userId: string, messages?: "keep" | "delete", options?: CallOptions): Promise<void>;
    files(options?: CallOptions): Promise<StoredFiles>;
    settings(options?: CallOptions): Promise<ServerSettings>;
    changeSettings(change: Partial<SettingsChoice>, options?: CallOptions): Promise<ServerSettings>;
    signIns(userId: string, options?: CallOptions): Promise<readonly SignIn[]>;
    endSignIn(userId: string, signInId?: string, options?: CallOptions): Promise<void>;
    archive(userId: string, options?: CallOptions): Promise<Blob>;
    holds(options?: CallOptions): Promise<readonly Hold[]>;
    hold(what: ({
        readonly roomId: string;
    } | {
        readonly userId: string;
    }) & {
        readonly reason: string;
    }, options?: CallOptions): Promise<Hold>;
    releaseHold(holdId: string, options?: CallOptions): Promise<void>;
    archiveOfHold(holdId: string, options?: CallOptions): Promise<Blob>;
    identities(userId: string, options?: CallOptions): Promise<readonly Identity[]>;
    expectIdentity(userId: string, expected: ExpectedIdentity, options?: CallOptions): Promise<readonly Identity[]>;
    endIdentity(userId: string, identityId: string, options?: CallOptions): Promise<void>;
    audit(range?: AuditRange, options?: CallOptions): Promise<AuditPage>;
    metrics(after?: string, options?: CallOptions): Promise<Metrics>;
    createRooms(rooms: readonly NewRoom[], options?: CallOptions): Promise<readonly string[]>;
    sendEvents(events: readonly NewEvent[], options?: CallOptions): Promise<void>;
}

export declare class BotsApi {
    private constructor(...own: any[]);
    commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]>;
    run(roomId: string, name: string, text: string, options?: CallOptions): Promise<BotAnswer>;
    press(roomId: string, seq: number, id: string, options?: CallOptions): Promise<BotAnswer>;
}
export declare class BotCareApi {
    private constructor(...own: any[]);
    list(options?: CallOptions): Promise<readonly Bot[]>;
    add(bot: NewBot, options?: CallOptions): Promise<Bot & BotKeys>;
    change(userId: string, change: BotChange, options?: CallOptions): Promise<Bot & Pick<BotKeys, "secret">>;
    renew(userId: string, options?: CallOptions): Promise<BotKeys>;
    remove(userId: string, options?: CallOptions): Promise<void>;
}

export interface LocalChanges {
    readonly pending: Readable<readonly PendingChange[]>;
    edit(message: Message, content: string): PendingChange;
    delete(message: MessagePlace, undoMs?: number): PendingChange;
    react(message: MessagePlace, reaction: string): PendingChange;
    unreact(message: MessagePlace, reaction: string): PendingChange;
    pin(message: MessagePlace): PendingChange;
    unpin(message: MessagePlace): PendingChange;
    save(message: SavedPlace): PendingChange;
    unsave(message: SavedPlace): PendingChange;
    follow(message: MessagePlace): PendingChange;
    unfollow(message: MessagePlace): PendingChange;
    markUnread(message: MessagePlace, unread: number): PendingChange;
    discard(clientId: string): boolean;
    flush(): Promise<void>;
}
type SavedPlace = Pick<Message, "roomId" | "seq" | "messageId">;
interface ChangeOutboxOptions {
    readonly api: ChangeCalls;
    readonly maxEntries: number;
    readonly limits: () => ContentLimits;
    readonly timing: Timing;
    readonly random: () => number;
    readonly onMessage: (message: Message) => void;
    readonly onUnread: (mark: MarkedUnread) => void;
    readonly onRefused: (change: PendingChange) => void;
    readonly onError: (error: Error) => void;
}
declare class ChangeOutbox implements LocalChanges {
    constructor(options: ChangeOutboxOptions);
    get pending(): Readable<readonly PendingChange[]>;
    edit(message: Message, content: string): PendingChange;
    delete(message: MessagePlace, undoMs?: number): PendingChange;
    react(message: MessagePlace, reaction: string): PendingChange;
    unreact(message: MessagePlace, reaction: string): PendingChange;
    pin(message: MessagePlace): PendingChange;
    unpin(message: MessagePlace): PendingChange;
    save(message: SavedPlace): PendingChange;
    unsave(message: SavedPlace): PendingChange;
    follow(message: MessagePlace): PendingChange;
    unfollow(message: MessagePlace): PendingChange;
    markUnread(message: MessagePlace, unread: number): PendingChange;
    wasRead(roomId: string): void;
    discard(clientId: string): boolean;
    flush(): Promise<void>;
    open(store: OutboxStore<StoredChange>, owner: string): Promise<void>;
    adopt(from: string): Promise<void>;
    close(): Promise<void>;
    connected(): void;
    disconnected(): void;
    heard(message: Message): void;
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
    readonly startAt?: StartAt | undefined;
    readonly maxCatchUp?: number | undefined;
    readonly maxOutbox?: number | undefined;
    readonly webSocket?: typeof WebSocket | undefined;
    readonly random?: (() => number) | undefined;
    readonly wakeUps?: EventTarget | undefined;
    readonly isShown?: (() => boolean) | undefined;
    readonly timing?: Partial<Timing> | undefined;
}
export declare class KodamaClient {
    readonly api: KodamaApi;
    readonly userId: string;
    constructor(options: ClientOptions);
    get connection(): Readable<ConnectionState>;
    get outbox(): Readable<readonly OutboxEntry[]>;
    get changes(): LocalChanges;
    on<K extends keyof KodamaEvents>(event: K, listener: (value: KodamaEvents[K]) => void): () => void;
    start(): void;
    close(): void;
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
    timeline(roomId: string, from?: number): Timeline;
}

export declare class MemoryCursors implements CursorStore {
    constructor(cursors?: Iterable<readonly [string, number]>);
    load(): Promise<ReadonlyMap<string, number>>;
    put(roomId: string, seq: number): void;
    remove(roomId: string): void;
}

declare const STORES: {
    readonly session: "session";
    readonly outbox: "outbox";
    readonly leases: "leases";
};
declare const OUTBOX_BY_OWNER = "by_owner";
type Mode = "readonly" | "readwrite";
type Durability = "default" | "relaxed" | "strict";
export declare class Database {
    constructor(factory: IDBFactory, name?: string, create?: (database: IDBDatabase) => void);
    isAvailable(): Promise<boolean>;
    run<T>(store: keyof typeof STORES, mode: Mode, work: (store: IDBObjectStore) => Promise<T>, durability?: Durability): Promise<T>;
    begin(stores: string[], mode: Mode, options?: {
        readonly durability?: Durability;
    }): Promise<IDBTransaction>;
}
export declare function done<T>(request: IDBRequest<T>): Promise<T>;
export {};

export declare class EmojiApi {
    private constructor(...own: any[]);
    list(options?: CallOptions): Promise<EmojiList>;
    put(name: string, picture: Blob, options?: CallOptions): Promise<CustomEmoji>;
    remove(name: string, options?: CallOptions): Promise<void>;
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
    readonly quota?: FullQuota | undefined;
    readonly name = "ProblemError";
    constructor(status: number, code: string, detail: string, retryAfterMs: number | undefined, ticket?: string | undefined, quota?: FullQuota | undefined);
}
export declare class NetworkError extends KodamaError {
    readonly name = "NetworkError";
}
export declare class UnauthenticatedError extends KodamaError {
    readonly name = "UnauthenticatedError";
}
export declare class RefusedError extends KodamaError {
    readonly code: ErrorCode;
    readonly name = "RefusedError";
    constructor(code: ErrorCode, message: string);
}
export declare class OutboxFullError extends KodamaError {
    readonly name = "OutboxFullError";
}
export declare class ClosedError extends KodamaError {
    readonly name = "ClosedError";
}

export declare class FilesApi {
    private constructor(...own: any[]);
    send(roomId: string, file: Blob, options?: UploadOptions): Promise<Attachment>;
    giveUp(upload: string, options?: CallOptions): Promise<void>;
    uploaded(upload: string, options?: CallOptions): Promise<Attachment>;
    get(fileId: string, options?: DownloadOptions & {
        readonly preview?: number;
    }): Promise<Blob>;
    remove(fileId: string, options?: CallOptions): Promise<void>;
    links(fileIds: readonly string[], options?: CallOptions): Promise<readonly FileLink[]>;
    stored(options?: CallOptions): Promise<StoredFiles>;
    list(roomId: string, range?: PageRange, options?: CallOptions): Promise<FilePage>;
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
    watch(roomId: string, listener: (event: LiveEvent) => void, refused?: (refusal: EventRefusal) => void): Watch;
    send(roomId: string, name: string, data: unknown, { keep }?: {
        readonly keep?: Keep | undefined;
    }): boolean;
}
export declare function liveEvents(client: Host): LiveEvents;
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

export declare class MessageChangesApi {
    private constructor(...own: any[]);
    message(roomId: string, seq: number, options?: CallOptions): Promise<Message>;
    edit(roomId: string, seq: number, content: string, rev?: number, options?: CallOptions): Promise<Message>;
    delete(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    react(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void>;
    unreact(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void>;
    reactions(roomId: string, seq: number, range?: PageRange & {
        readonly reaction?: string | undefined;
    }, options?: CallOptions): Promise<ReactorPage>;
    pin(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    unpin(roomId: string, seq: number, options?: CallOptions): Promise<void>;
    pins(roomId: string, options?: CallOptions): Promise<readonly Message[]>;
    since(roomId: string, range: ChangeRange, options?: CallOptions): Promise<ChangePage>;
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

declare const PAGE = 50;
declare const NEXT_PAGE = 100;
export declare function firstPage(from?: number): HistoryRange;

declare function isPrivate(deed: Deed): deed is PrivateDeed;
export declare function withChanges(message: Message, changes: readonly PendingChange[], selfId: string): Message;
declare function isIn(message: Message, deed: Exclude<Deed, PrivateDeed>): boolean;
declare function replaces(later: Deed, earlier: Deed): boolean;

declare function placementOf({ quoteSeq, threadSeq, inRoom, quiet }: Placement): Placement;
export declare function isInRoom({ threadSeq, inRoom }: Placement): boolean;

export declare class RoomCareApi {
    private constructor(...own: any[]);
    list(range?: KeptRoomRange, options?: CallOptions): Promise<KeptRoomPage>;
    change(roomId: string, change: KeptRoomChange, options?: CallOptions): Promise<KeptRoom>;
    delete(roomId: string, options?: CallOptions): Promise<void>;
    successors(roomId: string, text?: string, options?: CallOptions): Promise<readonly User[]>;
}

export interface SessionOptions {
    readonly baseUrl?: string | undefined;
    readonly store?: TokenStore | undefined;
    readonly locks?: Locks | undefined;
    readonly fetch?: typeof fetch | undefined;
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
    accessToken(refused?: string): Promise<AccessToken>;
    close(): void;
}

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
    }, roomId: string, rootSeq: number);
    loadBefore(): Promise<void>;
    retry(): void;
    close(): void;
}

export declare class ThreadsApi {
    private constructor(...own: any[]);
    list(range?: PageRange, options?: CallOptions): Promise<ThreadPage>;
    markRead(roomId: string, rootSeq: number, seq: number, options?: CallOptions): Promise<void>;
    follow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void>;
    unfollow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void>;
}

interface TimelineSource {
    readonly api: Pick<KodamaApi, "messages"> & {
        readonly changes: Pick<MessageChangesApi, "since">;
    };
    readonly userId: string;
    readonly changes: ChangeFeed;
    readonly pendingChanges: Readable<readonly PendingChange[]>;
    readonly outbox: Readable<readonly OutboxEntry[]>;
    on<K extends keyof KodamaEvents>(event: K, listener: (value: KodamaEvents[K]) => void): () => void;
}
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
    close(): void;
}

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

export interface TokenSessionOptions {
    readonly baseUrl?: string | undefined;
    readonly token: () => Promise<string | {
        accessToken: string;
        expiresIn?: number | undefined;
    }>;
    readonly fetch?: typeof fetch | undefined;
}
export declare class TokenSession implements TokenSource {
    private constructor(...own: any[]);
    readonly api: KodamaApi;
    static open(options: TokenSessionOptions): Promise<TokenSession>;
    get user(): User | undefined;
    accessToken(refused?: string): Promise<AccessToken>;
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

export type Role = "member" | "admin" | "owner";
export type RoomType = "direct" | "group" | "channel";
export interface User {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
    readonly former?: boolean;
    readonly bot?: true;
    readonly reading?: string;
    readonly pictureUrl?: string;
    readonly status?: UserStatus;
    readonly workingHours?: WorkingHours;
}
export interface UserStatus {
    readonly emoji?: string;
    readonly text?: string;
    readonly until?: string;
}
export interface WorkingHours {
    readonly days: readonly number[];
    readonly from: string;
    readonly to: string;
    readonly timeZone: string;
}
export interface ProfileChange {
    readonly displayName?: string | undefined;
    readonly reading?: string | undefined;
    readonly status?: UserStatus | null | undefined;
    readonly workingHours?: WorkingHours | null | undefined;
}
export interface Self extends User {
    readonly admin?: boolean;
    readonly createdAt?: string;
}
export interface Placement {
    readonly quoteSeq?: number | undefined;
    readonly threadSeq?: number | undefined;
    readonly inRoom?: boolean | undefined;
    readonly quiet?: boolean | undefined;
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
    readonly rev?: number;
    readonly editedAt?: string;
    readonly pinnedAt?: string;
    readonly reactions?: readonly Reaction[];
    readonly mentions?: readonly Mention[];
    readonly replies?: Replies;
    readonly files?: readonly Attachment[];
    readonly buttons?: readonly MessageButton[];
}
export interface MessageButton {
    readonly id: string;
    readonly label: string;
    readonly style?: "primary" | "danger";
}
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
export interface StoredFiles {
    readonly filesCount: number;
    readonly filesBytes: number;
    readonly quota?: number;
}
export interface FullQuota {
    readonly of: "server" | "person";
    readonly bytes: number;
    readonly left: number;
}
export interface CustomEmoji {
    readonly name: string;
    readonly url: string;
    readonly userId: string;
}
export interface EmojiList {
    readonly emoji: readonly CustomEmoji[];
    readonly mayAdd?: true;
}
export interface SentFile extends Attachment {
    readonly seq: number;
    readonly userId: string;
    readonly timestamp: string;
}
export interface FilePage {
    readonly files: readonly SentFile[];
    readonly nextCursor?: string;
}
export interface FileLink {
    readonly fileId: string;
    readonly url: string;
    readonly previewUrl?: string;
    readonly expiresAt: string;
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
export interface Replies {
    readonly count: number;
    readonly lastSeq: number;
    readonly lastAt: string;
    readonly userIds: readonly string[];
}
export interface Mention {
    readonly from: number;
    readonly to: number;
    readonly userId?: string;
}
export interface Reaction {
    readonly reaction: string;
    readonly count: number;
    readonly userIds: readonly string[];
    readonly mine?: boolean;
}
export interface ReactorPage {
    readonly reactions: readonly Omit<Reaction, "mine">[];
    readonly nextCursor?: string;
}
export interface ChangePage {
    readonly messages: readonly Message[];
    readonly rev: number;
    readonly hasMore: boolean;
}
export interface ChangeRange {
    readonly afterRev: number;
    readonly minSeq?: number | undefined;
    readonly limit?: number | undefined;
}
export interface Room {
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
}
export interface Channel {
    readonly roomId: string;
    readonly roomType: "channel";
    readonly name: string;
    readonly membersCount: number;
    readonly joined: boolean;
    readonly createdAt?: string;
    readonly archived?: true;
}
export interface Member extends User {
    readonly role: Role;
    readonly joinedAt?: string;
    readonly readSeq: number;
}
export interface UserPresence {
    readonly userId: string;
    readonly status: "online" | "offline";
    readonly lastSeen: string | null;
}
export interface RoomPage {
    readonly rooms: readonly Room[];
    readonly nextCursor?: string;
}
export interface MemberPage {
    readonly members: readonly Member[];
    readonly nextCursor?: string;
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
export interface EventPage {
    readonly events: readonly RoomEvent[];
    readonly hasMore: boolean;
}
export interface EventRange {
    readonly fromSeq?: number | undefined;
    readonly toSeq?: number | undefined;
    readonly limit?: number | undefined;
}
export interface MessagePage {
    readonly messages: readonly Message[];
    readonly hasMore: boolean;
    readonly rev?: number;
    readonly hasBefore?: boolean;
    readonly hasAfter?: boolean;
}
export interface Accepted {
    readonly clientId: string;
    readonly status: "accepted";
    readonly timestamp: string;
}
export interface DeviceCursor {
    readonly roomId: string;
    readonly curMaxSeq: number;
    readonly lastSeq: number;
}
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";
export interface PushOffer {
    readonly kinds: readonly PushKind[];
    readonly vapidPublicKey: string;
}
export interface Device {
    readonly deviceId: string;
    readonly signedInAt: string | null;
    readonly push: PushKind | null;
}
export interface PushRequest {
    readonly kind: PushKind;
    readonly subscription?: PushSubscriptionJSON | {
        readonly token: string;
        readonly payload?: "notification" | "data" | undefined;
    } | undefined;
    readonly language?: "en" | "ja" | undefined;
}
export type Notify = "all" | "mentions" | "none";
export interface NotificationSettings {
    readonly level: Notify;
    readonly quietHours?: {
        readonly from: string;
        readonly to: string;
        readonly timeZone: string;
        readonly days?: readonly number[] | null | undefined;
    } | null | undefined;
}
export interface RoomNotificationSettings {
    readonly level?: Notify | null | undefined;
    readonly mutedUntil?: string | null | undefined;
}
export interface InviteRequest {
    readonly roomIds?: readonly string[] | undefined;
    readonly expiresIn?: number | undefined;
    readonly uses?: number | undefined;
}
export interface Import {
    readonly importId: string;
    readonly state: "running" | "done" | "failed";
    readonly told: string;
    readonly report: {
        readonly counted?: Readonly<Record<string, Counted>>;
        readonly named?: readonly string[];
    };
}
export interface Export {
    readonly exportId: string;
    readonly state: "running" | "done" | "failed";
    readonly rooms: number;
    readonly allRooms: number;
    readonly messages: number;
    readonly url?: string;
}
export interface Counted {
    readonly read: number;
    readonly imported: number;
    readonly thereAlready: number;
    readonly leftOut: number;
    readonly failed: number;
}
export interface Untold {
    readonly seq: number;
    readonly rev: number;
    readonly givenUpAt: string;
    readonly error: string;
    readonly again: boolean;
}
export interface Listener {
    readonly listenerId: string;
    readonly url: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly error?: string;
    readonly untold: number;
}
export interface AddedListener extends Listener {
    readonly secret: string;
}
export interface Assistant {
    readonly assistantId: string;
    readonly name: string;
    readonly createdAt: string;
    readonly usedAt?: string;
}
export interface AddedAssistant extends Assistant {
    readonly token: string;
    readonly url: string;
}
export interface Webhook {
    readonly webhookId: string;
    readonly name: string;
    readonly calls?: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly usedAt?: string;
}
export interface AddedWebhook extends Webhook {
    readonly url: string;
    readonly secret?: string;
}
export interface BotCommand {
    readonly name: string;
    readonly hint?: string | undefined;
    readonly description?: string | undefined;
}
export interface RoomCommand extends BotCommand {
    readonly userId: string;
}
export interface BotAnswer {
    readonly text?: string;
}
export interface Bot {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
    readonly url?: string;
    readonly rights: readonly BotRight[];
    readonly commands: readonly BotCommand[];
    readonly createdAt: string;
    readonly usedAt?: string;
}
export type BotRight = "read" | "write";
export interface NewBot {
    readonly username: string;
    readonly displayName: string;
    readonly url?: string | undefined;
    readonly rights?: readonly BotRight[] | undefined;
    readonly commands?: readonly BotCommand[] | undefined;
}
export type BotChange = Partial<Omit<NewBot, "username">>;
export interface BotKeys {
    readonly token: string;
    readonly secret?: string;
}
export interface Invite {
    readonly inviteId: string;
    readonly userId: string;
    readonly createdAt: string;
    readonly expiresAt: string;
    readonly usesLeft?: number;
    readonly roomIds: readonly string[];
    readonly sentTo?: string;
    readonly undeliverable?: string;
}
export interface LetterRequest {
    readonly emails: readonly string[];
    readonly language?: "en" | "ja" | undefined;
    readonly roomIds?: readonly string[] | undefined;
    readonly expiresIn?: number | undefined;
}
export interface NewInvite extends Invite {
    readonly code: string;
    readonly url: string;
}
export interface Invitation {
    readonly name: string;
    readonly invitedBy: string;
    readonly asked?: true;
    readonly rooms: readonly {
        readonly roomId: string;
        readonly name: string | null;
    }[];
    readonly expiresAt: string;
}
export interface Person extends User {
    readonly email?: string;
    readonly admin: boolean;
    readonly deactivated: boolean;
    readonly lastSeen?: string;
    readonly createdAt: string;
}
export interface PersonPage {
    readonly users: readonly Person[];
    readonly nextCursor?: string;
}
export interface PersonChange {
    readonly displayName?: string | undefined;
    readonly email?: string | undefined;
    readonly admin?: boolean | undefined;
    readonly deactivated?: boolean | undefined;
}
export interface KeptRoom {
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
}
export interface KeptRoomPage {
    readonly rooms: readonly KeptRoom[];
    readonly nextCursor?: string;
}
export interface KeptRoomRange extends PageRange {
    readonly query?: string | undefined;
    readonly state?: "live" | "archived" | "ownerless" | undefined;
    readonly sort?: "newest" | "largest" | undefined;
}
export interface KeptRoomChange {
    readonly ownerId?: string | undefined;
    readonly archived?: boolean | undefined;
}
export interface PeoplePreview {
    readonly encoding: ListEncoding;
    readonly people: readonly ListedPerson[];
}
export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";
export interface ListedPerson {
    readonly line: number;
    readonly name: string;
    readonly email?: string;
    readonly leftOut?: "duplicate" | "deactivated" | "bot" | "bad_address" | "nobody" | "has_account" | "invited";
}
export interface ResetLink {
    readonly code: string;
    readonly url: string;
    readonly expiresAt: string;
    readonly sentTo?: string;
}
export interface SettingsChoice {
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
}
export interface Hold {
    readonly holdId: string;
    readonly roomId?: string;
    readonly userId?: string;
    readonly name: string;
    readonly reason: string;
    readonly createdAt: string;
}
export interface Retention {
    readonly retentionDays: number;
    readonly serverRetentionDays: number;
    readonly own: boolean;
    readonly mayChange: boolean;
}
export interface ServerSettings extends SettingsChoice {
    readonly fixed?: readonly string[];
}
export interface AuditEntry {
    readonly timestamp: string;
    readonly userId: string | null;
    readonly application?: string;
    readonly action: string;
    readonly target: string;
    readonly address: string;
    readonly detail?: string;
}
export interface AuditRange extends PageRange {
    readonly userId?: string | undefined;
    readonly action?: string | undefined;
    readonly since?: string | undefined;
    readonly until?: string | undefined;
}
export interface AuditPage {
    readonly entries: readonly AuditEntry[];
    readonly nextCursor?: string;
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
export interface Metrics {
    readonly timestamp: string;
    readonly intervalMs: number;
    readonly processes: readonly ProcessMetrics[];
    readonly samples: readonly MetricsSample[];
}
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
    readonly backupAt?: string | null;
    readonly oldestBackupAt?: string | null;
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
    readonly ingestToAck: HopTimes | null;
    readonly ackToCommit: HopTimes | null;
    readonly commitToDelivery: HopTimes | null;
    readonly commit: HopTimes | null;
    readonly batchMean: number;
    readonly frameMean: number;
}
export interface HopTimes {
    readonly count: number;
    readonly p50Ms: number;
    readonly p95Ms: number;
    readonly p99Ms: number;
}
export interface Grant {
    readonly user: User;
    readonly accessToken: string;
    readonly refreshToken: string;
    readonly expiresIn: number;
}
export interface NewRoom {
    readonly roomType: RoomType;
    readonly name?: string | undefined;
    readonly memberIds?: readonly string[] | undefined;
    readonly externalId?: string | undefined;
}
export interface NewMessage extends Placement {
    readonly clientId: string;
    readonly content: string;
    readonly messageType?: string | undefined;
    readonly fileIds?: readonly string[] | undefined;
    readonly buttons?: readonly MessageButton[] | undefined;
}
export interface HistoryRange {
    readonly afterSeq?: number | undefined;
    readonly beforeSeq?: number | undefined;
    readonly aroundSeq?: number | undefined;
    readonly threadSeq?: number | undefined;
    readonly inRoom?: true | undefined;
    readonly limit?: number | undefined;
}
export interface MessageList {
    readonly messages: readonly Message[];
    readonly nextCursor?: string;
}
export interface FoundMessage extends Message {
    readonly matches?: readonly (readonly [from: number, to: number])[];
}
export interface FoundMessages {
    readonly messages: readonly FoundMessage[];
    readonly nextCursor?: string;
}
export interface SearchOptions extends CallOptions, PageRange {
    readonly sort?: "newest" | "best" | undefined;
    readonly timeZone?: string | undefined;
}
export interface FollowedThread {
    readonly message: Message;
    readonly unread: number;
    readonly readSeq: number;
}
export interface ThreadPage {
    readonly threads: readonly FollowedThread[];
    readonly nextCursor?: string;
}
export interface PageRange {
    readonly limit?: number | undefined;
    readonly cursor?: string | undefined;
}
export interface RoomRange extends PageRange {
    readonly query?: string | undefined;
}
export interface CallOptions {
    readonly signal?: AbortSignal | undefined;
}
export interface Readable<T> {
    readonly get: () => T;
    readonly subscribe: (listener: () => void) => () => void;
}
export type SessionState = {
    readonly status: "restoring";
} | {
    readonly status: "signed_out";
} | {
    readonly status: "signed_in";
    readonly user: User;
};
export interface Credentials {
    readonly username: string;
    readonly password: string;
    readonly deviceId?: string | undefined;
}
export interface PasswordReset {
    readonly code: string;
    readonly password: string;
    readonly deviceId?: string | undefined;
}
export interface Registration extends Credentials {
    readonly displayName?: string | undefined;
    readonly invite?: string | undefined;
}
export interface FirstAccount extends Credentials {
    readonly displayName?: string | undefined;
    readonly name?: string | undefined;
    readonly registration?: ServerSettings["registration"] | undefined;
}
export interface ServerDoor extends Pick<ServerSettings, "name" | "registration" | "fixed"> {
    readonly first?: boolean;
    readonly email?: boolean;
    readonly emailDomains?: readonly string[];
}
export interface PasskeyOptions {
    readonly options: string;
    readonly ticket: string;
}
export interface PasskeyAnswer {
    readonly ticket: string;
    readonly credential: string;
}
export type Proof = string | PasskeyAnswer;
export interface PasskeyPerson {
    readonly username: string;
    readonly displayName?: string | undefined;
    readonly invite?: string | undefined;
}
export interface PasskeyRegistration extends PasskeyAnswer {
    readonly deviceId?: string | undefined;
    readonly invite?: string | undefined;
}
export interface Passkey {
    readonly passkeyId: string;
    readonly client: string;
    readonly createdAt: string;
    readonly lastUsedAt?: string | undefined;
}
export interface SecondStep {
    readonly on: boolean;
    readonly recoveryCodes: number;
    readonly password: boolean;
}
export interface SecondStepSetup {
    readonly secret: string;
    readonly url: string;
    readonly ticket: string;
}
export interface Provider {
    readonly providerId: string;
    readonly name: string;
}
export interface WayToProvider {
    readonly url: string;
    readonly ticket: string;
}
export interface ProviderAnswer {
    readonly ticket: string;
    readonly state: string;
    readonly code: string;
    readonly issuer?: string | undefined;
}
export interface ConfirmedIdentity {
    readonly identity: string;
    readonly known: boolean;
    readonly username: string;
    readonly displayName: string;
}
export interface IdentityRegistration {
    readonly identity: string;
    readonly username: string;
    readonly displayName?: string | undefined;
    readonly deviceId?: string | undefined;
    readonly invite?: string | undefined;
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
export interface ExpectedIdentity {
    readonly providerId: string;
    readonly email?: string | undefined;
    readonly subject?: string | undefined;
}
export interface SignIn {
    readonly signInId: string;
    readonly deviceId: string;
    readonly client: string;
    readonly address: string;
    readonly createdAt: string;
    readonly lastUsedAt: string;
    readonly current: boolean;
}
export interface AccessToken {
    readonly value: string;
    readonly expiresAtMs?: number | undefined;
}
export interface TokenSource {
    accessToken(refused?: string): Promise<AccessToken>;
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
export interface Locks {
    hold<T>(name: string, task: () => Promise<T>): Promise<T>;
    take(name: string, waitMs: number): Promise<(() => void) | undefined>;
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
export type OutboxState = "queued" | "sent" | "acked" | "confirmed" | "refused";
export interface OutboxEntry extends Placement {
    readonly clientId: string;
    readonly roomId: string;
    readonly content: string;
    readonly messageType: string;
    readonly files?: readonly Attachment[] | undefined;
    readonly createdAtMs: number;
    readonly state: OutboxState;
    readonly seq?: number;
    readonly refusal?: Refusal;
}
export interface Refusal {
    readonly code: ErrorCode;
    readonly message: string;
}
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
export type EventsFrom = "members" | "admins" | "backend";
export type ErrorCode = "bad_request" | "not_member" | "too_large" | "rate_limited" | "busy" | "not_found" | "not_allowed" | "unknown_rev" | "internal" | (string & {});
export interface SendOptions extends Placement {
    readonly messageType?: string | undefined;
    readonly files?: readonly Attachment[] | undefined;
    readonly clientId?: string | undefined;
}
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
    readonly userId?: string;
    readonly role?: Role;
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
export interface RoomPosition {
    readonly roomId: string;
    readonly lastSeq: number;
    readonly readSeq: number;
    readonly lastRev?: number;
}
export interface Welcome {
    readonly userId: string;
    readonly deviceId: string;
    readonly sessionId: string;
    readonly serverId: string;
    readonly heartbeatMs: number;
    readonly maxContent: number;
    readonly maxContentOther?: number;
    readonly rooms: readonly RoomPosition[];
    readonly moreRooms: boolean;
}
export type MessagePlace = Pick<Message, "roomId" | "seq">;
export type Deed = {
    readonly kind: "edit";
    readonly content: string;
    readonly rev: number;
    readonly editedAt?: string | undefined;
} | {
    readonly kind: "react" | "unreact";
    readonly reaction: string;
} | {
    readonly kind: "delete" | "pin" | "unpin";
} | PrivateDeed;
export type PrivateDeed = {
    readonly kind: "save" | "unsave";
    readonly messageId: string;
} | {
    readonly kind: "follow" | "unfollow";
} | {
    readonly kind: "markUnread";
};
export interface PendingChange extends MessagePlace {
    readonly clientId: string;
    readonly deed: Deed;
    readonly createdAtMs: number;
    readonly dueAtMs?: number | undefined;
    readonly state: "queued" | "sent" | "stored" | "refused";
    readonly refusal?: ChangeRefusal;
}
export interface ChangeRefusal {
    readonly code: string;
    readonly message: string;
}
export interface StoredChange extends StoredItem, Omit<PendingChange, "state" | "dueAtMs" | "clientId"> {
}
export interface KodamaEvents {
    message: Message;
    changed: Message;
    gap: Gap;
    restored: RestoredRoom;
    read: ReadMark;
    unread: MarkedUnread;
    typing: Typing;
    presence: UserPresence;
    people: readonly User[];
    room: RoomChange;
    welcome: Welcome;
    outbox: OutboxEntry;
    refused: PendingChange;
    error: Error;
}
export type StartAt = "live" | "beginning";
export interface CursorStore {
    load(): Promise<ReadonlyMap<string, number>>;
    put(roomId: string, seq: number): void;
    remove(roomId: string): void;
}
export interface StoredItem {
    readonly clientId: string;
    readonly owner: string;
    readonly order: number;
}
export interface StoredEntry extends StoredItem, Placement {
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
export interface ThreadView extends Pick<TimelineView, "status" | "messages" | "pending" | "hasBefore" | "loadingBefore" | "error"> {
    readonly root?: Message;
}
export interface TimelineView {
    readonly status: "loading" | "ready" | "failed";
    readonly messages: readonly Message[];
    readonly pending: readonly OutboxEntry[];
    readonly hasBefore: boolean;
    readonly loadingBefore: boolean;
    readonly hasAfter: boolean;
    readonly loadingAfter: boolean;
    readonly error?: Error;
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

export declare function randomUuid(): string;
declare function isUuid(text: string): boolean;

export {};
