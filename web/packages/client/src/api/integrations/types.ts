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

/** A command of a bot that is a member of the room. */
export interface RoomCommand extends BotCommand {
  /** The bot's user id. */
  readonly userId: string;
}

/** A bot's response to a command or a button press. Only the calling user receives it. */
export interface BotResponse {
  readonly text?: string;
}

/** A bot account, as administrators see it. */
export interface Bot {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  /** The callback URL to which the server sends commands and button presses. */
  readonly url?: string;
  readonly rights: readonly BotPermission[];
  readonly commands: readonly BotCommand[];
  readonly createdAt: string;
  /** The time of last use; absent if never used. */
  readonly usedAt?: string;
}

export type BotPermission = "read" | "write";

export interface NewBot {
  readonly username: string;
  readonly displayName: string;
  readonly url?: string | undefined;
  /** Default: both permissions. */
  readonly rights?: readonly BotPermission[] | undefined;
  readonly commands?: readonly BotCommand[] | undefined;
}

/** Absent fields are unchanged. An empty `url` removes the callback URL. */
export type BotChange = Partial<Omit<NewBot, "username">>;

/** A bot's API token and the secret that signs its callbacks. Both are returned only once. */
export interface BotKeys {
  readonly token: string;
  /** Present if the bot has a callback URL. */
  readonly secret?: string;
}
