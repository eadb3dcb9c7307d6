import type { CallOptions } from "../../http/types.js";
import type { Block } from "../blocks/types.js";
import type { MessageButton, Placement } from "../messages/types.js";

/** An event that could not be delivered within a day. `rev` is 0 for a new message. */
export interface FailedDelivery {
  readonly seq: number;
  readonly rev: number;
  readonly givenUpAt: string;
  readonly error: string;
  readonly again: boolean;
}

/** An outgoing webhook, as every member of the room sees it. */
export interface OutgoingWebhookSummary {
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
  readonly outgoingWebhooks: readonly OutgoingWebhookSummary[];
}

/** An outgoing webhook, as room admins see it. */
export interface OutgoingWebhook extends OutgoingWebhookSummary {
  readonly url: string;
  /** Why the last delivery failed; absent after a success. */
  readonly error?: string;
  /** The number of events that were skipped after a day of retries. */
  readonly untold: number;
}

/** A new outgoing webhook. The signing secret is returned only once. */
export interface CreatedOutgoingWebhook extends OutgoingWebhook {
  readonly secret: string;
}

/** A URL at which an integration posts messages to a room. */
export interface IncomingWebhook {
  readonly webhookId: string;
  readonly name: string;
  /** The callback URL to which the server reports button presses. */
  readonly calls?: string;
  /** The user who created the webhook. */
  readonly userId: string;
  readonly createdAt: string;
  /** The time of last use, accurate to an hour; absent if never used. */
  readonly usedAt?: string;
}

/** A new incoming webhook. The URL is returned only once. */
export interface CreatedIncomingWebhook extends IncomingWebhook {
  readonly url: string;
  /** The secret that signs the requests to the callback URL. */
  readonly secret?: string;
}

/** A slash command of a bot, run as `/name` in a room. */
export interface BotCommand {
  /** 1 to 32 letters and digits of any script, `_` and `-`. */
  readonly name: string;
  /** A usage hint for the arguments. */
  readonly hint?: string | undefined;
  readonly description?: string | undefined;
}

/** A command that is available in a room. */
export interface RoomCommand extends BotCommand {
  /** The bot's user id. */
  readonly userId: string;
}

/** A bot's response to a command or a button press. Only the calling user receives it. */
export interface BotResponse {
  readonly text?: string;
  /** Present if `text` was also sent as an `ephemeral` event. Show only one of the two. */
  readonly ephemeralId?: string;
  /** Present if the bot was not called. See {@link PressOptions.askConfirmation}. */
  readonly confirmation?: ButtonConfirmation;
}

/** A dialog that the user must accept before a button acts. */
export interface ButtonConfirmation {
  readonly title?: string;
  /** Markdown. */
  readonly text?: string;
  readonly confirmLabel?: string;
  readonly cancelLabel?: string;
  /** Whether the action is destructive. */
  readonly danger: boolean;
}

export interface InteractionOptions extends CallOptions {
  /** Identifies this client, in 1 to 64 letters, digits, `-` and `_`. A modal opens only there. */
  readonly tabId?: string | undefined;
}

/** An action that a bot offers everywhere (`global`) or for a message. */
export interface Shortcut {
  /** The bot's user id. */
  readonly userId: string;
  readonly botName: string;
  readonly type: "global" | "message";
  readonly callbackId: string;
  readonly name: string;
  readonly description?: string;
}

export interface ShortcutRun {
  readonly callbackId: string;
  /** The room of the message, or for a global shortcut the room that is open. */
  readonly roomId?: string | undefined;
  /** Present for a message shortcut. */
  readonly seq?: number | undefined;
  /** See {@link InteractionOptions.tabId}. */
  readonly tabId?: string | undefined;
}

export interface PressOptions extends InteractionOptions {
  /**
   * If the button has a confirmation dialog, returns it instead of calling the bot. When the user
   * accepts it, press the button again without this option.
   */
  readonly askConfirmation?: boolean;
}

/** A bot account, as administrators see it. */
export interface Bot {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  /** The callback URL to which the server sends commands and button presses. */
  readonly url?: string;
  /** May hold every `AnyBotPermission`. The narrower type keeps existing programs compiling. */
  readonly rights: readonly BotPermission[];
  /** Absent for `kodama`. */
  readonly protocol?: BotProtocol;
  /** Narrower rights in the Slack-compatible API, such as `post_public`. */
  readonly extraRights?: readonly string[];
  readonly features?: BotFeatures;
  readonly commands: readonly BotCommand[];
  readonly createdAt: string;
  /** The time of last use; absent if never used. */
  readonly usedAt?: string;
}

export type BotPermission = "read" | "write";

/** Also the permissions that apply only to the Slack-compatible API. */
export type AnyBotPermission = BotPermission | "users" | "rooms";

/** The format in which a bot receives events, commands and button presses. */
export type BotProtocol = "kodama" | "slack";

/** The settings of a Slack app. An update replaces the whole object. */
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
  readonly agent?: {
    /** True for `assistant_view`, false for `agent_view`. */
    readonly assistant?: boolean;
    readonly description?: string;
    readonly suggestedPrompts?: readonly { readonly title: string; readonly message: string }[];
  };
  /** URLs, or paths on the host of the bot's URL, for one command or else for other interactions. */
  readonly requestUrls?: readonly { readonly command?: string; readonly url: string }[];
}

export interface NewBot {
  readonly username: string;
  readonly displayName: string;
  readonly url?: string | undefined;
  /** Default: `read` and `write`. */
  readonly rights?: readonly AnyBotPermission[] | undefined;
  /** Default: `kodama`. */
  readonly protocol?: BotProtocol | undefined;
  readonly extraRights?: readonly string[] | undefined;
  readonly features?: BotFeatures | undefined;
  /** A Slack app manifest in JSON or YAML, which supplies the omitted fields. */
  readonly manifest?: string | undefined;
  readonly commands?: readonly BotCommand[] | undefined;
}

/** Absent fields are unchanged. An empty `url` removes the callback URL. */
export interface BotChange<Permission = BotPermission>
  extends Partial<Omit<NewBot, "username" | "rights">> {
  readonly rights?: readonly Permission[] | undefined;
}

/** A bot's API token and the secret that signs its callbacks. Both are returned only once. */
export interface BotKeys {
  readonly token: string;
  /** Present if the bot has a callback URL. */
  readonly secret?: string;
}

/** A method of the Slack API that a bot has called and that the server does not support. */
export interface UnsupportedSlackMethod {
  /** The bot's user id. */
  readonly userId: string;
  readonly method: string;
  readonly calls: number;
  readonly lastCalledAt: string;
}

export interface NewEphemeralMessage {
  /** The recipient, a member of the room. */
  readonly userId: string;
  readonly content: string;
  readonly threadSeq?: number | undefined;
  readonly buttons?: readonly MessageButton[] | undefined;
}

/** A bot's message to this user only. The server does not store it. */
export interface EphemeralMessage {
  readonly roomId: string;
  /** A later message with the same id replaces this one, or removes it if its content is empty. */
  readonly ephemeralId: string;
  /** The bot's user id. */
  readonly userId: string;
  readonly content: string;
  readonly timestamp: string;
  readonly threadSeq?: number;
  readonly buttons?: readonly MessageButton[];
  /** See `Message.blocks`. */
  readonly blocks?: readonly Block[];
  /** Present with `buttons` or controls in `blocks`. Pass it to `BotsApi.pressEphemeral`. */
  readonly buttonToken?: string;
}

export interface NewStream extends Placement {
  /** A UUID. Starting again with the same one returns the same message. */
  readonly clientId: string;
}

/** Text to append to a stream. */
export interface StreamPiece {
  /** The length of the preceding text, in UTF-16 code units. */
  readonly offset: number;
  readonly text: string;
}

export interface StreamResult {
  /** The whole final text. Default: the appended text. */
  readonly content?: string | undefined;
  readonly buttons?: readonly MessageButton[] | undefined;
}

export interface StreamState {
  /** The text so far, or the final text once `streaming` is false. */
  readonly text: string;
  readonly streaming: boolean;
}

export interface BotStatus {
  /** Follows the bot's name, as in "is thinking…". At most 200 characters; empty to clear it. */
  readonly text: string;
  readonly threadSeq?: number | undefined;
}

/** The title and status that a bot has given a thread. */
export interface AgentThread {
  readonly threadSeq: number;
  readonly userId: string;
  readonly title?: string;
  /** `active`, `processing`, `suspended` or `closed`. */
  readonly status: string;
}

/** Messages that the bot of a direct room suggests to the user. */
export interface AgentPrompts {
  readonly title?: string;
  readonly items: readonly { readonly title: string; readonly message: string }[];
  /** A thread's prompts are outdated once the user has replied after this message. */
  readonly afterSeq: number;
}

export interface AgentThreads {
  /** Whether this is a direct room with an agent or assistant, which answers in threads. */
  readonly agent: boolean;
  readonly threads: readonly AgentThread[];
  readonly prompts?: AgentPrompts;
}
