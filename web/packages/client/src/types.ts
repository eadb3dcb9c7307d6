/**
 * The values of the protocol and of this SDK. Names are the wire's in camel case; ids are strings;
 * times are RFC 3339 strings in UTC unless the name ends in `Ms`. All values are immutable: a change
 * makes a new object, so that `===` tells whether something changed.
 */

// ---------------------------------------------------------------------------------------------
// Values of the HTTP API

/** What a member may do in a room, from least to most. */
export type Role = "member" | "admin" | "owner";

export type RoomType = "direct" | "group" | "channel";

export interface User {
  readonly userId: string;
  /** Empty for somebody who was removed. */
  readonly username: string;
  readonly displayName: string;
  /** Whether they were removed. */
  readonly former?: boolean;
  /** Whether the account is deactivated: the user cannot sign in or read messages. */
  readonly deactivated?: boolean;
  /** There when it is a program and nobody. */
  readonly bot?: true;
  /** How the name is said, in kana or Latin letters: to sort and find people by. */
  readonly reading?: string;
  /** A square picture, as a path on the server; `?size=small` behind it is for lists. */
  readonly pictureUrl?: string;
  readonly status?: UserStatus;
  readonly workingHours?: WorkingHours;
}

/** What somebody is doing now: an emoji, a text or both. */
export interface UserStatus {
  readonly emoji?: string;
  readonly text?: string;
  /** When it is over; absent for until it is changed. */
  readonly until?: string;
}

export interface WorkingHours {
  /** Ascending; 1 is Monday. */
  readonly days: readonly number[];
  /** Such as `09:00`, by the clock of the time zone. */
  readonly from: string;
  /** On the next day where it is earlier than `from`. */
  readonly to: string;
  readonly timeZone: string;
}

/** What is absent stays as it is. */
export interface ProfileChange {
  readonly displayName?: string | undefined;
  /** Empty for none. */
  readonly reading?: string | undefined;
  /** `null` for none. */
  readonly status?: UserStatus | null | undefined;
  /** `null` for none. */
  readonly workingHours?: WorkingHours | null | undefined;
}

/** A user as they see themselves. */
export interface Self extends User {
  /** Whether they administer the server. */
  readonly admin?: boolean;
  readonly createdAt?: string;
}

/** Where a message belongs, besides its place in the room. What is absent has nothing to say. */
export interface Placement {
  /** The message of this room that it answers. */
  readonly quoteSeq?: number | undefined;
  /** The message that begins the thread in which it stands. */
  readonly threadSeq?: number | undefined;
  /** Whether the room shows this message of a thread too. */
  readonly inRoom?: boolean | undefined;
  /** It is not unread, and rings no phone. */
  readonly quiet?: boolean | undefined;
}

export interface Message extends Placement {
  readonly roomId: string;
  /** The place in its room: 1, 2, 3 … without gaps, the same for everyone. */
  readonly seq: number;
  readonly messageId: string;
  /** The sender. */
  readonly userId: string;
  /** The UUID its sender gave it; with `userId` it identifies the message in its room. */
  readonly clientId: string;
  readonly content: string;
  /** `text` unless the sender said otherwise; `deleted` when nothing is left of it. */
  readonly messageType: string;
  readonly timestamp: string;
  /** Of its last change; absent when there was none. The state with the higher one holds. */
  readonly rev?: number;
  readonly editedAt?: string;
  readonly pinnedAt?: string;
  /** In the order of their first use. */
  readonly reactions?: readonly Reaction[];
  /** Who is named where in the text. */
  readonly mentions?: readonly Mention[];
  /** On a message that begins a thread. */
  readonly replies?: Replies;
  /** What it has besides its text. */
  readonly files?: readonly Attachment[];
  /** What people can press below it, at most 5. */
  readonly buttons?: readonly MessageButton[];
}

/** Below the message of a program, which hears who presses it. */
export interface MessageButton {
  /** 1 to 64 characters, as the label. */
  readonly id: string;
  readonly label: string;
  readonly style?: "primary" | "danger";
}

/** A file of a room. */
export interface Attachment {
  readonly fileId: string;
  /** As people see it, never a path. */
  readonly name: string;
  /** What its bytes are. */
  readonly contentType: string;
  /** In bytes. */
  readonly size: number;
  /** In pixels, as shown; of what can be looked at. */
  readonly width?: number;
  readonly height?: number;
  readonly durationMs?: number;
  /** How wide the smaller pictures of it are. */
  readonly preview?: readonly number[];
}

/** How much room files take. */
export interface StoredFiles {
  readonly filesCount: number;
  readonly filesBytes: number;
  /** How many bytes there may be; absent for any number. */
  readonly quota?: number;
}

/** What a file does not fit in: all that the server keeps, or what its sender may. */
export interface FullQuota {
  readonly of: "server" | "person";
  readonly bytes: number;
  readonly left: number;
}

/** An emoji of the server's own. */
export interface CustomEmoji {
  /** What stands between colons, in messages and as a reaction. */
  readonly name: string;
  /** Of its picture, on the server; it needs no token. */
  readonly url: string;
  /** Who added it, and may be gone. */
  readonly userId: string;
}

export interface EmojiList {
  /** By name. */
  readonly emoji: readonly CustomEmoji[];
  /** There when the caller may add some. */
  readonly mayAdd?: true;
}

/** A file in the list of its room. */
export interface SentFile extends Attachment {
  /** The message that has it. */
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
  /** A path on the server, or complete. */
  readonly url: string;
  /** Of the smallest preview. */
  readonly previewUrl?: string;
  readonly expiresAt: string;
}

export interface UploadOptions extends CallOptions {
  readonly name?: string | undefined;
  /** Hears how many bytes have gone, in browsers. */
  readonly onProgress?: ((sentBytes: number) => void) | undefined;
  /**
   * Hears under what name the server keeps a large file while it arrives. Given again as `upload`, within
   * a day of the last byte, it goes on where it stopped, perhaps in another process.
   */
  readonly onUpload?: ((upload: string) => void) | undefined;
  /** Of an earlier attempt to send the same file to the same room. */
  readonly upload?: string | undefined;
}

export interface DownloadOptions extends CallOptions {
  /** Hears how many bytes have come. */
  readonly onProgress?: ((receivedBytes: number) => void) | undefined;
}

export interface Replies {
  /** Without those that were deleted. */
  readonly count: number;
  readonly lastSeq: number;
  readonly lastAt: string;
  /** The last three who answered, the last first. */
  readonly userIds: readonly string[];
}

/** A name in a text, in Unicode code points: from the first to before the last. */
export interface Mention {
  readonly from: number;
  readonly to: number;
  /** Absent for `@all`. */
  readonly userId?: string;
}

export interface Reaction {
  /** An emoji or a word. */
  readonly reaction: string;
  readonly count: number;
  /** The last three, the last first. */
  readonly userIds: readonly string[];
  /** Whether it is one's own; absent where it is not said. */
  readonly mine?: boolean;
}

/** `nextCursor` goes on with the one reaction that was asked for. */
export interface ReactorPage {
  readonly reactions: readonly Omit<Reaction, "mine">[];
  readonly nextCursor?: string;
}

/** Ascending by `rev`; the caller then stands at `rev`. */
export interface ChangePage {
  readonly messages: readonly Message[];
  readonly rev: number;
  readonly hasMore: boolean;
}

export interface ChangeRange {
  readonly afterRev: number;
  /** Leaves out older messages. */
  readonly minSeq?: number | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** A room as its caller sees it. */
export interface Room {
  readonly roomId: string;
  readonly roomType: RoomType;
  /** Null for a direct room and for a group without a name. */
  readonly name: string | null;
  readonly membersCount: number;
  /** The `seq` of the newest message; 0 when there is none. */
  readonly lastSeq: number;
  /** The `rev` of the newest change of a message; 0 when there was none. */
  readonly lastRev?: number;
  /** How far the caller has read. */
  readonly readSeq: number;
  readonly unread: number;
  /** The number of the caller's unread mentions, at most 100. Only for members, like the next three. */
  readonly unreadMentions?: number;
  /** Those mentions, newest first. */
  readonly mentions?: readonly UnreadMention[];
  /** The number of followed threads that have unread replies. */
  readonly unreadThreads?: number;
  readonly notificationSettings?: RoomNotificationSettings;
  readonly lastMessage?: Message;
  /** Null when the caller is not a member (a channel that may be joined). */
  readonly role: Role | null;
  readonly createdAt?: string;
  /** There when nobody writes in it any more. */
  readonly archived?: true;
  /** Members, in a channel its admins, unless it was set. */
  readonly eventsFrom?: EventsFrom;
  /** The other one in a direct room. */
  readonly peer?: User;
}

/** A message that mentions the caller and that no client has reported as seen. */
export interface UnreadMention {
  readonly seq: number;
  /** The author. */
  readonly userId?: string;
  /** Present if the message is a reply. */
  readonly threadSeq?: number;
}

/** A public channel that anyone may join. */
export interface Channel {
  readonly roomId: string;
  readonly roomType: "channel";
  readonly name: string;
  readonly membersCount: number;
  /** Whether the caller is a member. */
  readonly joined: boolean;
  readonly createdAt?: string;
  /** There when nobody writes in it any more. */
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
  /** Null when never seen. */
  readonly lastSeen: string | null;
}

/** Newest activity first; `nextCursor` is absent on the last page. */
export interface RoomPage {
  readonly rooms: readonly Room[];
  readonly nextCursor?: string;
}

/** `nextCursor` is absent on the last page. */
export interface MemberPage {
  readonly members: readonly Member[];
  readonly nextCursor?: string;
}

/** What happened in a room besides its messages; later versions may have other kinds. */
export interface RoomEvent {
  /** Grows with each event of the room. */
  readonly number: number;
  /** The room's newest message when it happened; 0 when there was none. */
  readonly afterSeq: number;
  readonly kind: "joined" | "left" | "renamed";
  /** Who joined, left or named the room. */
  readonly userId: string;
  /** Who added or removed them; absent when they did it themselves. */
  readonly byUserId?: string;
  /** The room's name from then on. */
  readonly name?: string;
  readonly timestamp: string;
}

/** The oldest first; `hasMore` when there are older ones among the wanted. */
export interface EventPage {
  readonly events: readonly RoomEvent[];
  readonly hasMore: boolean;
}

/** What happened after these messages; 0 stands before the first, and without `toSeq` up to now. */
export interface EventRange {
  readonly fromSeq?: number | undefined;
  readonly toSeq?: number | undefined;
  /** 1 to 500, default 100; the newest. */
  readonly limit?: number | undefined;
}

/** Ascending by `seq`; `hasMore` in the direction that was asked for. */
export interface MessagePage {
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  /** Up to which change of the room the messages are as they are now. */
  readonly rev?: number;
  /** Only with `aroundSeq`, as is `hasAfter`. */
  readonly hasBefore?: boolean;
  readonly hasAfter?: boolean;
}

/** A message that is as safe as an `ack` on a live connection makes it. */
export interface Accepted {
  readonly clientId: string;
  readonly status: "accepted";
  readonly timestamp: string;
}

/** What a device has acknowledged in a room (`curMaxSeq`), and what exists. */
export interface DeviceCursor {
  readonly roomId: string;
  readonly curMaxSeq: number;
  readonly lastSeq: number;
}

/** How a notification reaches a device. */
export type PushKind = "webpush" | "fcm" | "apns" | "webhook" | "log";

export interface PushOffer {
  readonly kinds: readonly PushKind[];
  /** The `applicationServerKey` of `PushManager.subscribe`. */
  readonly vapidPublicKey: string;
}

/** `null` for what a device does not have: a sign-in of its own, notifications. */
export interface Device {
  readonly deviceId: string;
  readonly signedInAt: string | null;
  readonly push: PushKind | null;
}

/** Where to notify a device. */
export interface PushRequest {
  readonly kind: PushKind;
  /**
   * A browser's `PushSubscription.toJSON()`, or the token that another service has given. An Android app that shows
   * notifications itself asks for `data`.
   */
  readonly subscription?:
    | PushSubscriptionJSON
    | { readonly token: string; readonly payload?: "notification" | "data" | undefined }
    | undefined;
  readonly language?: "en" | "ja" | undefined;
}

/** `mentions` is direct messages, and those that name the user as `@username`. */
export type Notify = "all" | "mentions" | "none";

export interface NotificationSettings {
  readonly level: Notify;
  /** Times such as `22:30`, by the clock of the time zone; `days`, 1 for Monday, are quiet as a whole. */
  readonly quietHours?:
    | {
        readonly from: string;
        readonly to: string;
        readonly timeZone: string;
        readonly days?: readonly number[] | null | undefined;
      }
    | null
    | undefined;
}

export interface RoomNotificationSettings {
  /** `null` for what the user wants in general. */
  readonly level?: Notify | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}

/** What an invitation is to be for. */
export interface InviteRequest {
  /** Rooms to which the caller may add members. */
  readonly roomIds?: readonly string[] | undefined;
  /** In seconds, up to 30 days; default 7. */
  readonly expiresIn?: number | undefined;
  /** How many people it lets in, up to 10,000; without it any number. */
  readonly uses?: number | undefined;
}

/** How far it is to bring what people wrote in another chat. */
export interface Import {
  readonly importId: string;
  readonly state: "running" | "done" | "failed";
  /** How far it is, or why it failed. */
  readonly told: string;
  /** Empty until it is done. */
  readonly report: {
    /** What was read is all the others together. */
    readonly counted?: Readonly<Record<string, Counted>>;
    /** The first that were left out or failed, with their place and why. */
    readonly named?: readonly string[];
  };
}

/** How far it is to write all rooms. */
export interface Export {
  readonly exportId: string;
  readonly state: "running" | "done" | "failed";
  readonly rooms: number;
  /** 0 until somebody fetches it. */
  readonly allRooms: number;
  readonly messages: number;
  /** A path on the server, told when it is begun. */
  readonly url?: string;
}

export interface Counted {
  readonly read: number;
  readonly imported: number;
  readonly thereAlready: number;
  readonly leftOut: number;
  readonly failed: number;
}

/** What a program did not hear within a day; `rev` is 0 for a new message. */
export interface Untold {
  readonly seq: number;
  readonly rev: number;
  readonly givenUpAt: string;
  readonly error: string;
  readonly again: boolean;
}

/** What every member of a room can see of an outgoing webhook. */
export interface ListenerSummary {
  readonly listenerId: string;
  /** The owner, who created the webhook or last confirmed it. */
  readonly userId: string;
  readonly createdAt: string;
  /**
   * Why it receives nothing until a room admin confirms it; absent while it is active.
   * `gone` means that the receiver answered 410. Later servers may add reasons.
   */
  readonly paused?: "owner_lost_access" | "gone" | (string & {});
}

/** The integrations of a room, as every member can see them. */
export interface Integrations {
  readonly outgoingWebhooks: readonly ListenerSummary[];
}

/** An outgoing webhook, as room admins see it. */
export interface Listener extends ListenerSummary {
  readonly url: string;
  /** Why the last delivery failed; absent after a success. */
  readonly error?: string;
  /** The number of events that were skipped after a day of retries. */
  readonly untold: number;
}

/** A new one; the secret with which calls are signed is told this once. */
export interface AddedListener extends Listener {
  readonly secret: string;
}

/** A program that asks in the person's name. */
export interface Assistant {
  readonly assistantId: string;
  readonly name: string;
  readonly createdAt: string;
  /** To the hour; absent for never. */
  readonly usedAt?: string;
  /** Present if it was created with a token that an administrator or an API key issued. */
  readonly expiresAt?: string;
}

/** A new one; its token is told this once. */
export interface AddedAssistant extends Assistant {
  readonly token: string;
  readonly url: string;
}

/** An address at which a program writes into a room. */
export interface Webhook {
  readonly webhookId: string;
  readonly name: string;
  /** Where it is told of buttons of its messages that people press. */
  readonly calls?: string;
  /** Who made it. */
  readonly userId: string;
  readonly createdAt: string;
  /** To the hour; absent for never. */
  readonly usedAt?: string;
}

/** A new one; its address is told this once. */
export interface AddedWebhook extends Webhook {
  readonly url: string;
  /** With which those calls are signed. */
  readonly secret?: string;
}

/** What people can have a bot do: `/name` in a room. */
export interface BotCommand {
  /** 1 to 32 letters and digits of any script, `_` and `-`. */
  readonly name: string;
  /** What may stand behind the name. */
  readonly hint?: string | undefined;
  readonly description?: string | undefined;
}

/** A command of a bot that is a member of the room. */
export interface RoomCommand extends BotCommand {
  /** The bot's. */
  readonly userId: string;
}

/** What a program answered to who ran a command or pressed a button; nobody else is told. */
export interface BotAnswer {
  readonly text?: string;
}

/** An account of a program, as administrators see it. */
export interface Bot {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  /** Where it is told of commands and buttons. */
  readonly url?: string;
  readonly rights: readonly BotRight[];
  readonly commands: readonly BotCommand[];
  readonly createdAt: string;
  /** Absent for never. */
  readonly usedAt?: string;
}

export type BotRight = "read" | "write";

export interface NewBot {
  readonly username: string;
  readonly displayName: string;
  readonly url?: string | undefined;
  /** Both unless said. */
  readonly rights?: readonly BotRight[] | undefined;
  readonly commands?: readonly BotCommand[] | undefined;
}

/** What is absent stays as it is; an empty `url` takes the address away. */
export type BotChange = Partial<Omit<NewBot, "username">>;

/** What a bot signs in with, and what calls to it are signed with; both are told this once. */
export interface BotKeys {
  readonly token: string;
  /** There when it has an address. */
  readonly secret?: string;
}

/** An invitation, as its maker sees it. */
export interface Invite {
  readonly inviteId: string;
  /** Who invites. */
  readonly userId: string;
  readonly createdAt: string;
  readonly expiresAt: string;
  /** Absent for any number. */
  readonly usesLeft?: number;
  readonly roomIds: readonly string[];
  /** The address to which it went by e-mail. */
  readonly sentTo?: string;
  /** What the mail server said where it refused the letter. */
  readonly undeliverable?: string;
}

/** Invitations that go by e-mail, each for one person. */
export interface LetterRequest {
  /** Up to 200 addresses. */
  readonly emails: readonly string[];
  readonly language?: "en" | "ja" | undefined;
  readonly roomIds?: readonly string[] | undefined;
  /** In seconds, up to 30 days; default 7 days. */
  readonly expiresIn?: number | undefined;
}

/** An invitation just made: what lets people in is told this once. */
export interface NewInvite extends Invite {
  readonly code: string;
  /** A page of the web chat that takes the code. */
  readonly url: string;
}

/** An invitation, as whoever has its code sees it. */
export interface Invitation {
  /** The server's. */
  readonly name: string;
  /** The server's name where somebody asked for an account. */
  readonly invitedBy: string;
  /** There when they did, and nobody invites. */
  readonly asked?: true;
  readonly rooms: readonly { readonly roomId: string; readonly name: string | null }[];
  readonly expiresAt: string;
}

/** A user as administrators see them. */
export interface Person extends User {
  readonly email?: string;
  readonly admin: boolean;
  /** Whether they are kept out. */
  readonly deactivated: boolean;
  /** Absent when not known. */
  readonly lastSeen?: string;
  readonly createdAt: string;
}

/** The newest first; `nextCursor` is absent on the last page. */
export interface PersonPage {
  readonly users: readonly Person[];
  readonly nextCursor?: string;
}

/** What is absent stays as it is. */
export interface PersonChange {
  readonly displayName?: string | undefined;
  /** Empty for none. */
  readonly email?: string | undefined;
  readonly admin?: boolean | undefined;
  readonly deactivated?: boolean | undefined;
}

/** A channel or group as administrators of the server see it. */
export interface KeptRoom {
  readonly roomId: string;
  readonly roomType: "group" | "channel";
  /** Absent for a group that was given none. */
  readonly name?: string;
  readonly membersCount: number;
  /** Absent when nobody owns it. */
  readonly owner?: User & { readonly deactivated?: true };
  readonly lastMessageAt?: string;
  /** Absent when people write there. */
  readonly archivedAt?: string;
  readonly createdAt: string;
  /** As of a few seconds ago. */
  readonly filesCount: number;
  readonly filesBytes: number;
}

/** `nextCursor` is absent on the last page. */
export interface KeptRoomPage {
  readonly rooms: readonly KeptRoom[];
  readonly nextCursor?: string;
}

/** Which rooms are wanted; all unless said. `ownerless`: also where the owner is deactivated. */
export interface KeptRoomRange extends PageRange {
  readonly query?: string | undefined;
  readonly state?: "live" | "archived" | "ownerless" | undefined;
  /** `largest`: those first whose files take most room; else the newest. */
  readonly sort?: "newest" | "largest" | undefined;
}

/** What is absent stays as it is. */
export interface KeptRoomChange {
  /** Somebody who is in the room, as long as anybody is. */
  readonly ownerId?: string | undefined;
  readonly archived?: boolean | undefined;
}

/** Who stands in a list, before anybody is invited. */
export interface PeoplePreview {
  /** Names that look wrong mean that it is another. */
  readonly encoding: ListEncoding;
  readonly people: readonly ListedPerson[];
}

export type ListEncoding = "utf_8" | "utf_16le" | "utf_16be" | "cp932" | "cp1252";

export interface ListedPerson {
  /** Of the file, from 1. */
  readonly line: number;
  readonly name: string;
  readonly email?: string;
  /** Why nobody is to be invited; absent for who is. */
  readonly leftOut?:
    | "duplicate"
    | "deactivated"
    | "bot"
    | "bad_address"
    | "nobody"
    | "has_account"
    | "invited";
}

/** Lets somebody choose a new password, once. */
export interface ResetLink {
  readonly code: string;
  /** A page of the web chat that takes the code. */
  readonly url: string;
  readonly expiresAt: string;
  /** An address to which another one was sent. */
  readonly sentTo?: string;
}

/** What administrators choose for everybody on a server. */
export interface SettingsChoice {
  /** What the server is called in invitations. */
  readonly name: string;
  /** Who may make an account; `closed` is nobody, not with an invitation either. */
  readonly registration: "open" | "invite" | "closed";
  readonly invites: "admins" | "members";
  readonly emoji: "admins" | "members";
  /** For how many seconds a message can be edited; 0 is always. */
  readonly editWindowS: number;
  /** In bytes. */
  readonly maxFileSize: number;
  /** For how many days messages are kept in rooms without a rule of their own; 0 is for good. */
  readonly retentionDays: number;
  /** Who may give a room a rule of its own: administrators, or its owner too. */
  readonly roomRetention: "admins" | "owners";
  /** Where anybody may register: whose e-mail addresses they have to prove; empty for none. */
  readonly emailDomains: readonly string[];
  /** How many bytes of files the server keeps; 0 is any number. */
  readonly fileQuota: number;
  /** How many of them each person may have sent. */
  readonly fileQuotaPerPerson: number;
}

/** A legal hold, of a room or of what a person writes. */
export interface Hold {
  readonly holdId: string;
  readonly roomId?: string;
  readonly userId?: string;
  /** What the room or the person was called when it began. */
  readonly name: string;
  readonly reason: string;
  readonly createdAt: string;
}

/** How long a room keeps its messages, in days; 0 is for good. */
export interface Retention {
  readonly retentionDays: number;
  /** What holds for rooms without a rule of their own. */
  readonly serverRetentionDays: number;
  /** Whether the room has one. */
  readonly own: boolean;
  /** Whether the caller may choose. */
  readonly mayChange: boolean;
}

export interface ServerSettings extends SettingsChoice {
  /** Those that only the server's file or environment changes, as the wire spells them. */
  readonly fixed?: readonly string[];
}

/** Something that an administrator did, or somebody who came or was refused. */
export interface AuditEntry {
  readonly timestamp: string;
  /** Who did it; null for nobody who was signed in. */
  readonly userId: string | null;
  /** The API key that it was done with, or the command. */
  readonly application?: string;
  /** Such as `settings_changed`; later servers may know more. */
  readonly action: string;
  /** The id of what it was done to, else a name; empty for the server. */
  readonly target: string;
  readonly address: string;
  readonly detail?: string;
}

/** What is wanted of the log; everything unless said. */
export interface AuditRange extends PageRange {
  /** What this person did, and what was done to them. */
  readonly userId?: string | undefined;
  readonly action?: string | undefined;
  /** The first moment, and the first that is not wanted any more. */
  readonly since?: string | undefined;
  readonly until?: string | undefined;
}

/** The newest first; `nextCursor` is absent on the last page. */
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

/** Every process of a server, and what all of them together did of late. */
export interface Metrics {
  /** The server's clock. */
  readonly timestamp: string;
  /** How long a sample is. */
  readonly intervalMs: number;
  readonly processes: readonly ProcessMetrics[];
  /** Ascending; at most the last quarter of an hour. */
  readonly samples: readonly MetricsSample[];
}

export interface ProcessMetrics {
  readonly processId: string;
  readonly host: string;
  readonly roles: readonly ("gateway" | "api" | "worker" | (string & {}))[];
  readonly version: string;
  readonly ready: boolean;
  /** What does not answer it. */
  readonly failing: readonly string[];
  readonly startedAt: string;
  readonly seenAt: string;
  readonly connections: number;
  /** Rooms with a connection here. */
  readonly rooms: number;
  readonly outboxBytes: number;
  /** Of the ingest log, that it reads. */
  readonly partitions: number;
  /** 0 to 1: its share of the whole machine. */
  readonly cpu: number;
  readonly heapUsedBytes: number;
  readonly heapMaxBytes: number;
  /** Of the disk with the data; null where a process keeps none. Earlier servers do not tell these four. */
  readonly diskFreeBytes?: number | null;
  readonly diskTotalBytes?: number | null;
  /** Last moment of the certificate that the port shows; null without TLS. */
  readonly certificateEndsAt?: string | null;
  /** When renewal of that certificate becomes overdue; absent without TLS. */
  readonly certificateOverdueAt?: string;
  /** When the newest backup was made; null when none is known. */
  readonly backupAt?: string | null;
  /** When the oldest one was made that is still there. */
  readonly oldestBackupAt?: string | null;
}

/** What happened in one interval, in all processes: counts, and levels at its end. */
export interface MetricsSample {
  readonly timestamp: string;
  readonly intervalMs: number;
  readonly accepted: number;
  readonly stored: number;
  readonly duplicate: number;
  /** Copies that were put into the outboxes of recipients. */
  readonly delivered: number;
  readonly parked: number;
  readonly slowCloses: number;
  readonly reconciled: number;
  /** By code, as the server spells it. */
  readonly refused: Readonly<Record<string, number>>;
  readonly connections: number;
  readonly outboxBytes: number;
  /** Accepted, not yet durable. */
  readonly windowDepth: number;
  /** Durable, not yet stored. */
  readonly queueDepth: number;
  readonly queueOldestMs: number;
  readonly ingestToAck: HopTimes | null;
  readonly ackToCommit: HopTimes | null;
  readonly commitToDelivery: HopTimes | null;
  readonly commit: HopTimes | null;
  /** Messages in one transaction. */
  readonly batchMean: number;
  /** Messages in one frame of the ingest log. */
  readonly frameMean: number;
}

/** How long one step took; null where nothing was measured. */
export interface HopTimes {
  readonly count: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}

/** Who signed in, and the tokens. */
export interface Grant {
  readonly user: User;
  readonly accessToken: string;
  /** Good for one use; using it again revokes every token that came of this sign-in. */
  readonly refreshToken: string;
  /** How long the access token is good, in seconds from the answer. */
  readonly expiresIn: number;
}

export interface NewRoom {
  readonly roomType: RoomType;
  /** A channel must have one, a group may, a direct room has none. */
  readonly name?: string | undefined;
  /** The others; exactly one for a direct room. */
  readonly memberIds?: readonly string[] | undefined;
  /** In a bulk creation: the application's own id, with which a repeated call makes nothing twice. */
  readonly externalId?: string | undefined;
}

export interface NewMessage extends Placement {
  /** A UUID; repeat the call with the same one until it succeeds: the message appears once. */
  readonly clientId: string;
  /** 1 to 4000 Unicode code points; may be empty where there are files. */
  readonly content: string;
  /** Default `text`. */
  readonly messageType?: string | undefined;
  /** Sent to the room before, for no other message; at most ten. */
  readonly fileIds?: readonly string[] | undefined;
  /** At most 5; for bots alone. */
  readonly buttons?: readonly MessageButton[] | undefined;
}

/** Which page of history: after a `seq`, before one, or (with neither) the newest. */
export interface HistoryRange {
  readonly afterSeq?: number | undefined;
  readonly beforeSeq?: number | undefined;
  /** Messages around this one; stands alone. */
  readonly aroundSeq?: number | undefined;
  /** Only the replies in the thread that this message begins. */
  readonly threadSeq?: number | undefined;
  /** Leaves out what only its thread shows. */
  readonly inRoom?: true | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** Messages of several rooms; `nextCursor` is absent on the last page. */
export interface MessageList {
  readonly messages: readonly Message[];
  readonly nextCursor?: string;
}

/** A message that says what was looked for. */
export interface FoundMessage extends Message {
  /**
   * Where its text says so, in Unicode code points: from the first to before the last, ascending, not
   * overlapping. Absent where only the name of a file does.
   */
  readonly matches?: readonly (readonly [from: number, to: number])[];
}

/** `nextCursor` is absent on the last page. */
export interface FoundMessages {
  readonly messages: readonly FoundMessage[];
  readonly nextCursor?: string;
  /** The server is still building its search index, so messages may be missing. */
  readonly incomplete?: boolean;
}

export interface SearchOptions extends CallOptions, PageRange {
  /** What comes first; default `newest`. */
  readonly sort?: "newest" | "best" | undefined;
  /** In which days begin and end, such as `Asia/Tokyo`; default UTC. */
  readonly timeZone?: string | undefined;
}

/** A thread as its reader sees it in a list. */
export interface FollowedThread {
  /** The message that begins it. */
  readonly message: Message;
  /** Replies of others that the reader has not read. */
  readonly unread: number;
  readonly readSeq: number;
}

/** `nextCursor` is absent on the last page. */
export interface ThreadPage {
  readonly threads: readonly FollowedThread[];
  readonly nextCursor?: string;
}

export interface PageRange {
  readonly limit?: number | undefined;
  /** The `nextCursor` of the page before. */
  readonly cursor?: string | undefined;
}

export interface RoomRange extends PageRange {
  /** Only rooms with that anywhere in their name; direct ones, in the other one's names. */
  readonly query?: string | undefined;
}

export interface CallOptions {
  /** Gives the call up; it then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

// ---------------------------------------------------------------------------------------------
// State that can be watched

/**
 * A value that changes over time. `get` returns the same object until something changed, and both
 * functions may be passed around unbound:
 * `useSyncExternalStore(readable.subscribe, readable.get)`.
 */
export interface Readable<T> {
  readonly get: () => T;
  /** Calls the listener after each change; returns what ends that. */
  readonly subscribe: (listener: () => void) => () => void;
}

// ---------------------------------------------------------------------------------------------
// Signing in

/** Who is signed in, in this origin: all tabs share one session. */
export type SessionState =
  /** `restore` has not answered yet. */
  | { readonly status: "restoring" }
  | { readonly status: "signed_out" }
  | { readonly status: "signed_in"; readonly user: User };

export interface Credentials {
  readonly username: string;
  /** 8 to 256 code points. */
  readonly password: string;
  /**
   * Binds the tokens to this device; the live connection must then have the same. Leave it out in a
   * browser, where every tab is a device of its own.
   */
  readonly deviceId?: string | undefined;
}

/** A new password by a code from an administrator. */
export interface PasswordReset {
  readonly code: string;
  readonly password: string;
  readonly deviceId?: string | undefined;
}

export interface Registration extends Credentials {
  readonly displayName?: string | undefined;
  /** The code of an invitation, which leads into its rooms. */
  readonly invite?: string | undefined;
}

/** Who administers a new server, and what they choose for it. */
export interface FirstAccount extends Credentials {
  readonly displayName?: string | undefined;
  /** What the team is called. */
  readonly name?: string | undefined;
  readonly registration?: ServerSettings["registration"] | undefined;
}

/** What everybody may know of a server before they have an account. */
export interface ServerDoor extends Pick<ServerSettings, "name" | "registration" | "fixed"> {
  /** Nobody administers it yet: whoever comes does. */
  readonly first?: boolean;
  /** Links go by e-mail, to who forgot their password for one. */
  readonly email?: boolean;
  /** Whose addresses open an account, by `askToJoin`; absent when none is asked for. */
  readonly emailDomains?: readonly string[];
}

/** What a browser makes or uses a passkey by. */
export interface PasskeyOptions {
  /** JSON for `PublicKeyCredential.parseCreationOptionsFromJSON` or `…RequestOptionsFromJSON`. */
  readonly options: string;
  readonly ticket: string;
}

/** A passkey as the browser gave it. */
export interface PasskeyAnswer {
  readonly ticket: string;
  /** `JSON.stringify(credential.toJSON())` */
  readonly credential: string;
}

/** That the caller is who is signed in: their password, or a passkey where they have none; empty where they have neither. */
export type Proof = string | PasskeyAnswer;

/** Who wants an account that a passkey opens. */
export interface PasskeyPerson {
  readonly username: string;
  readonly displayName?: string | undefined;
  /** The code of an invitation. */
  readonly invite?: string | undefined;
}

export interface PasskeyRegistration extends PasskeyAnswer {
  readonly deviceId?: string | undefined;
  readonly invite?: string | undefined;
}

export interface Passkey {
  readonly passkeyId: string;
  /** What made it, as browsers say in `User-Agent`. */
  readonly client: string;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** Whether a code is asked for after the password. */
export interface SecondStep {
  readonly on: boolean;
  /** How many recovery codes are left. */
  readonly recoveryCodes: number;
  /** Whether the caller has a password at all. */
  readonly password: boolean;
}

/** What an authenticator app needs. */
export interface SecondStepSetup {
  /** For people to type. */
  readonly secret: string;
  /** For a QR code. */
  readonly url: string;
  readonly ticket: string;
}

/** A company's own sign-in. */
export interface Provider {
  readonly providerId: string;
  /** What people know it by. */
  readonly name: string;
}

export interface WayToProvider {
  readonly url: string;
  /** Good for ten minutes; whoever comes back without it is not let in. */
  readonly ticket: string;
}

/** What a browser brings back from a provider. */
export interface ProviderAnswer {
  readonly ticket: string;
  readonly state: string;
  readonly code: string;
  /** Called `iss` in the address. */
  readonly issuer?: string | undefined;
}

/** Who somebody is at a provider. */
export interface ConfirmedIdentity {
  /** Says so to the server, for ten minutes. */
  readonly identity: string;
  /** Whether it opens an account; otherwise the names are suggestions for one, or empty. */
  readonly known: boolean;
  readonly username: string;
  readonly displayName: string;
}

export interface IdentityRegistration {
  readonly identity: string;
  readonly username: string;
  readonly displayName?: string | undefined;
  readonly deviceId?: string | undefined;
  /** The code of an invitation, which leads into its rooms. */
  readonly invite?: string | undefined;
}

/** An account at a provider that opens one here. */
export interface Identity {
  readonly identityId: string;
  readonly providerId: string;
  readonly provider: string;
  /** What the person is called there. */
  readonly label: string;
  /** There when an administrator said so and nobody has come by it yet: `label` is what they are known by. */
  readonly expected?: true;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** Somebody at a provider, known by either of two things. */
export interface ExpectedIdentity {
  readonly providerId: string;
  readonly email?: string | undefined;
  /** What the provider calls them for ever (`sub`). */
  readonly subject?: string | undefined;
}

/** A device, browser or program that somebody is signed in on. */
export interface SignIn {
  readonly signInId: string;
  readonly deviceId: string;
  /** What it said it was, as browsers do in `User-Agent`; may be empty. */
  readonly client: string;
  /** The network it came from; may be empty. */
  readonly address: string;
  readonly createdAt: string;
  readonly lastUsedAt: string;
  /** Whether it is the one that asks. */
  readonly current: boolean;
}

/** A long-lived credential of a user, without its secret. */
export interface UserCredential {
  readonly credentialId: string;
  /**
   * `session`, `access_token`, `mcp_token`, `bot_token`, `invitation`, `password_reset`,
   * `incoming_webhook` or `outgoing_webhook`. Later servers may add more.
   */
  readonly kind: string;
  readonly name?: string;
  /** The room of a webhook. */
  readonly roomId?: string;
  /** The id of the administrator who issued it. */
  readonly issuedBy?: string;
  readonly createdAt: string;
  readonly expiresAt?: string;
  readonly lastUsedAt?: string;
}

export interface CredentialPage {
  readonly credentials: readonly UserCredential[];
  /** Absent on the last page. */
  readonly nextCursor?: string;
}

export interface AccessToken {
  readonly value: string;
  /** When it dies, by this machine's clock; absent when unknown. */
  readonly expiresAtMs?: number | undefined;
}

/** Where calls and the live connection get their tokens. `Session` is one. */
export interface TokenSource {
  /**
   * A token that is still good for a while.
   *
   * @param refused a token that the server took no more, or that is about to expire: the answer is
   *     another one
   * @throws UnauthenticatedError when there can be none any more; anything else: try again later
   */
  accessToken(refused?: string): Promise<AccessToken>;
}

/** What is kept of a sign-in. */
export interface StoredSession {
  readonly user: User;
  readonly accessToken: string;
  readonly refreshToken: string;
  /** When the access token dies, by this machine's clock. */
  readonly expiresAtMs: number;
  /** From when on it is renewed before it is used. */
  readonly renewAtMs: number;
}

/**
 * Where a sign-in is kept. All tabs must see one value: what one has written, another reads as soon
 * as it holds the lock the writer held. (IndexedDB promises that; localStorage does not between
 * processes, and a stale refresh token that is used again ends the session.)
 */
export interface TokenStore {
  load(): Promise<StoredSession | undefined>;
  /** `undefined` removes. Resolves when another tab can read it. */
  save(session: StoredSession | undefined): Promise<void>;
  /** Calls back when another tab has saved. */
  watch(changed: () => void): () => void;
}

/** Locks by name, shared by all tabs of the origin. */
export interface Locks {
  /** Runs the task, which must end within 20 s, while holding the lock; waits for it. */
  hold<T>(name: string, task: () => Promise<T>): Promise<T>;
  /**
   * Takes the lock if it comes free within that time, and keeps it until the returned function is
   * called or the tab is gone; `undefined` when it did not.
   */
  take(name: string, waitMs: number): Promise<(() => void) | undefined>;
}

// ---------------------------------------------------------------------------------------------
// The live connection

/** Where the live connection stands. */
export type ConnectionState =
  /** Not started. */
  | { readonly status: "idle" }
  /** Opening a socket, or awaiting the welcome. */
  | { readonly status: "connecting"; readonly attempt: number }
  | { readonly status: "online"; readonly sessionId: string; readonly serverId: string }
  /** Between two attempts. */
  | {
      readonly status: "waiting";
      /** When the next attempt is due, in milliseconds since the epoch. */
      readonly retryAtMs: number;
      /** How the last connection ended; 1006 without a close frame or when it never opened. */
      readonly closeCode: number;
      readonly cause: string;
      /**
       * `too_many_devices`: the user has as many tabs and devices connected as the server allows. The
       * client goes on trying, and gets in when one of them has gone. Absent for any other reason.
       */
      readonly reason?: "too_many_devices";
    }
  /** Over: it does not come back by itself. */
  | { readonly status: "stopped"; readonly reason: StopReason };

export type StopReason =
  /** `close()` was called. */
  | "closed"
  /** A newer connection of the same device took over. `start()` takes it back. */
  | "replaced"
  /** The server takes no token that there is, or they are another user's. */
  | "unauthenticated";

/** What became of a message that was sent from here. */
export type OutboxState =
  /** Waits for its turn or for a connection. */
  | "queued"
  /** On its way; the answer is not there yet. */
  | "sent"
  /** Cannot be lost any more; its `seq` is not known yet. */
  | "acked"
  /** Has its place in the room; leaves the outbox. */
  | "confirmed"
  /** The server does not take it; stays until `retry` or `discard`. */
  | "refused";

/** A message that was sent from here and has no place in its room yet. */
export interface OutboxEntry extends Placement {
  readonly clientId: string;
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  /** When `send` was called, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  readonly state: OutboxState;
  /** With `confirmed`. */
  readonly seq?: number;
  /** With `refused`. */
  readonly refusal?: Refusal;
}

export interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
}

/**
 * How long a live event stays for those who come later: the newest of its name for a day (`last`), or
 * the same of each connection, for as long as that lives (`here`).
 */
export type Keep = "last" | "here";

/** Something that passed in a room, or is so for now. */
export interface LiveEvent {
  readonly roomId: string;
  /** `watchers` is the server's: its `data` is how many connections watch the room. */
  readonly name: string;
  /** Any JSON, just as it was sent; null when a kept value is there no more. */
  readonly data: unknown;
  readonly keep?: Keep;
  /** Absent when the application's backend or the server said it. */
  readonly userId?: string;
  /** The sender's connection: the `sessionId` of its `welcome`. */
  readonly from?: string;
  /** Absent for `watchers`. */
  readonly timestamp?: string;
  /** How many events were left out before this one, because this client reads too slowly. */
  readonly missed?: number;
}

/** One event of an application's backend. */
export interface NewEvent {
  readonly roomId: string;
  /** 1 to 64 of `a-z 0-9 _ . -`. */
  readonly name: string;
  /** Any JSON of at most 4 KiB; null takes a kept value away. */
  readonly data: unknown;
  readonly keep?: "last" | undefined;
}

/** Who may send live events to a room; `backend`: only `AdminApi.sendEvents`. */
export type EventsFrom = "members" | "admins" | "backend";

/** The `code` of an error frame; others may be added. */
export type ErrorCode =
  | "bad_request"
  | "not_member"
  | "too_large"
  | "rate_limited"
  | "busy"
  | "not_found"
  | "not_allowed"
  | "unknown_rev"
  | "internal"
  | (string & {});

export interface SendOptions extends Placement {
  /** Default `text`; 1 to 32 of `a-z 0-9 _ . -`. */
  readonly messageType?: string | undefined;
  /** Sent to the room before, by `KodamaApi.files`; at most ten. The content may be empty then. */
  readonly files?: readonly Attachment[] | undefined;
  /** A UUID made by the caller; by default the client makes one. */
  readonly clientId?: string | undefined;
}

/** Somebody, perhaps this user on another device, has read up to `seq`. */
export interface ReadMark {
  readonly roomId: string;
  readonly userId: string;
  readonly seq: number;
}

/** This user marked messages of a room as unread: the marker is back at `readSeq`. */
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

/** Membership or data of a room changed for this user. What is absent was not said. */
export interface RoomChange {
  readonly roomId: string;
  readonly change: "added" | "removed" | "updated" | "deleted";
  readonly roomType?: RoomType;
  readonly name?: string | null;
  readonly membersCount?: number;
  readonly lastSeq?: number;
  /** There when nobody writes in it any more. */
  readonly archived?: true;
  /** With `role`: whose role changed. */
  readonly userId?: string;
  readonly role?: Role;
}

/**
 * Messages `fromSeq` to `toSeq` of a room, both included, are left out of the stream of `message`
 * events: there were more than `maxCatchUp`. They can be read with `api.messages`.
 */
export interface Gap {
  readonly roomId: string;
  readonly fromSeq: number;
  readonly toSeq: number;
}

/** A room that ends before what was heard of it, because the server was restored from a backup. */
export interface RestoredRoom {
  readonly roomId: string;
  readonly lastSeq: number;
}

/** What a welcome said of one room. */
export interface RoomPosition {
  readonly roomId: string;
  readonly lastSeq: number;
  readonly readSeq: number;
  /** The `rev` of the newest change of a message; 0 when there was none. */
  readonly lastRev?: number;
}

/** A connection is up. Room lists that were read before it may be stale: read them again. */
export interface Welcome {
  readonly userId: string;
  readonly deviceId: string;
  readonly sessionId: string;
  readonly serverId: string;
  readonly heartbeatMs: number;
  /** The longest text, in code points. */
  readonly maxContent: number;
  /** The longest content of other types than `text`, in bytes; absent where they are as texts. */
  readonly maxContentOther?: number;
  /** The most recently active rooms, at most 1,000. */
  readonly rooms: readonly RoomPosition[];
  /** Whether there are others, to be read with `api.rooms`. */
  readonly moreRooms: boolean;
  /** The requested features that the server supports. */
  readonly features?: readonly string[];
}

/** An optional part of the protocol. `state` enables the `state` event. */
export type Feature = "state";

/** The user changed their own state on some device, possibly this one. Fetch the current value. */
export interface StateChange {
  /** `all` means that the server may have lost such events. Ignore unknown values. */
  readonly changed:
    | "mentions"
    | "threads"
    | "saved"
    | "room_settings"
    | "settings"
    | "all"
    | (string & {});
  /** Present with `mentions`, `threads` and `room_settings`. */
  readonly roomId?: string;
}

/** A message by its place. */
export type MessagePlace = Pick<Message, "roomId" | "seq">;

/** What somebody does to a message after it was sent. */
export type Deed =
  | {
      readonly kind: "edit";
      readonly content: string;
      /** The state that was edited; where its text is another by now, the edit is refused. */
      readonly rev: number;
      readonly editedAt?: string | undefined;
    }
  | { readonly kind: "react" | "unreact"; readonly reaction: string }
  | { readonly kind: "delete" | "pin" | "unpin" }
  | PrivateDeed;

/** What a person keeps of a message for themselves; nobody else is told, and the message stays as it is. */
export type PrivateDeed =
  | { readonly kind: "save" | "unsave"; readonly messageId: string }
  /** The thread that the message begins. */
  | { readonly kind: "follow" | "unfollow" }
  /** It and what came after it. */
  | { readonly kind: "markUnread" };

/** A change of a message that was made here and is not seen in what the server tells of it yet. */
export interface PendingChange extends MessagePlace {
  /** A UUID. */
  readonly clientId: string;
  readonly deed: Deed;
  /** When it was made, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  /** Until then it is not sent, so that it can be taken back. */
  readonly dueAtMs?: number | undefined;
  readonly state:
    | "queued"
    | "sent"
    /** The server has it. */
    | "stored"
    /** The message is as before; it stays here until `retry` or `discard`. */
    | "refused";
  /** With `refused`. */
  readonly refusal?: ChangeRefusal;
}

export interface ChangeRefusal {
  /**
   * Of the HTTP API: `deleted`, `changed` (it was edited elsewhere meanwhile), `not_allowed`,
   * `not_found`, `invalid`, `too_large`; others may be added.
   */
  readonly code: string;
  readonly message: string;
}

/** A change as it is kept until the server has it. */
export interface StoredChange
  extends StoredItem,
    Omit<PendingChange, "state" | "dueAtMs" | "clientId"> {}

/** What a client tells its listeners; each call comes in a task of its own connection, in order. */
export interface KodamaEvents {
  /** The next message of a room: strictly by `seq`, none left out (but see `gap`), each once. */
  message: Message;
  /**
   * A message as it is after a change, while connected. It may come twice, and not at all after an
   * absence: a `Timeline` keeps its messages as they are now.
   */
  changed: Message;
  gap: Gap;
  /**
   * From some place on, other messages stand there than were heard, or none: whoever keeps messages
   * reads them again. The next `message` comes after `lastSeq`.
   */
  restored: RestoredRoom;
  read: ReadMark;
  /** On another device, or by the HTTP API on this one. */
  unread: MarkedUnread;
  /** Requires the feature `state`. Not repeated after a reconnect. */
  state: StateChange;
  /** `isTyping: false` comes by itself when nothing was heard for a while. */
  typing: Typing;
  presence: UserPresence;
  /** How some users look from now on; those that are shown are to be read anew after an absence. */
  people: readonly User[];
  room: RoomChange;
  /** After each connect and resume. */
  welcome: Welcome;
  /** After each change of an entry, with what it is now. */
  outbox: OutboxEntry;
  /** The server does not take a change that was made here: the message is as before. */
  refused: PendingChange;
  /**
   * Something failed that no call tells; the client goes on. What the server refused has a
   * `RefusedError` as its cause: `not_member` where a room has just ended for this user.
   */
  error: Error;
}

/** Where the delivery of rooms that have no cursor begins. */
export type StartAt =
  /** After what exists when the client first hears of the room; the past is read with the API. */
  | "live"
  /** At the first message. */
  | "beginning";

/** How far the listeners have come in each room. */
export interface CursorStore {
  load(): Promise<ReadonlyMap<string, number>>;
  /** Called after the listeners have returned, often; may be lazy. */
  put(roomId: string, seq: number): void;
  remove(roomId: string): void;
}

/** Something that is kept until the server has it. */
export interface StoredItem {
  readonly clientId: string;
  /** The device that may send it. */
  readonly owner: string;
  /** Ascending in the order sent, per owner. */
  readonly order: number;
}

/** A message as it is kept until the server has it. */
export interface StoredEntry extends StoredItem, Placement {
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  readonly createdAtMs: number;
  /** Present when it was refused and waits for a decision. */
  readonly refusal?: Refusal;
}

/** Where messages, or changes of them, wait until the server has them; one store per user. */
export interface OutboxStore<Item extends StoredItem = StoredEntry> {
  /** What that owner has, in order. */
  load(owner: string): Promise<readonly Item[]>;
  /** Resolves when it is kept, as well as this store keeps anything. Replaces by `clientId`. */
  put(entry: Item): Promise<void>;
  /** An unknown id is nothing. */
  remove(clientId: string): Promise<void>;
  /** Every owner that has entries. */
  owners(): Promise<readonly string[]>;
  /**
   * Gives all entries of an owner that is gone to another, after that one's own, in order; returns
   * them. One transaction.
   */
  adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
  /** Removes everything of this user. */
  clear(): Promise<void>;
}

/** One thread as a page shows it. */
export interface ThreadView extends TimelineView {
  /** The message that starts the thread; it may be deleted. Absent until it is loaded, and once it has expired. */
  readonly root?: Message;
}

/** One room as a page shows it: history, live messages and what is still being sent. */
export interface TimelineView {
  /** `loading` until the newest page is there; `failed` until a retry succeeds. */
  readonly status: "loading" | "ready" | "failed";
  /** Ascending by `seq`, without gaps. */
  readonly messages: readonly Message[];
  /** Not in `messages` yet, in the order sent. */
  readonly pending: readonly OutboxEntry[];
  /** Whether there are older messages than the first one here. */
  readonly hasBefore: boolean;
  readonly loadingBefore: boolean;
  /**
   * Whether there are newer messages than the last one here: those were let go while older ones were
   * read. Then what is pending does not follow the last message, and live messages are not taken in.
   */
  readonly hasAfter: boolean;
  readonly loadingAfter: boolean;
  /** Why the last load failed. */
  readonly error?: Error;
}

// What this package uses of a browser, so that its types are whole for programs without a page. Where there is one, its own
// declarations are these.
declare global {
  interface IDBDatabase {}
  interface IDBFactory {}
  interface IDBObjectStore {}
  // biome-ignore lint/suspicious/noExplicitAny: as the browser declares it
  interface IDBRequest<T = any> {}
  interface IDBTransaction {}
  interface LockManager {}
  interface PushSubscriptionJSON {}
}
