/** What a program did not hear within a day; `rev` is 0 for a new message. */
export interface FailedDelivery {
  readonly seq: number;
  readonly rev: number;
  readonly givenUpAt: string;
  readonly error: string;
  readonly again: boolean;
}

/** What every member of a room can see of an outgoing webhook. */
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

/** A new one; the secret with which calls are signed is told this once. */
export interface CreatedOutgoingWebhook extends OutgoingWebhook {
  readonly secret: string;
}

/** An address at which a program writes into a room. */
export interface IncomingWebhook {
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
export interface CreatedIncomingWebhook extends IncomingWebhook {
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
export interface BotResponse {
  readonly text?: string;
}

/** An account of a program, as administrators see it. */
export interface Bot {
  readonly userId: string;
  readonly username: string;
  readonly displayName: string;
  /** Where it is told of commands and buttons. */
  readonly url?: string;
  readonly rights: readonly BotPermission[];
  readonly commands: readonly BotCommand[];
  readonly createdAt: string;
  /** Absent for never. */
  readonly usedAt?: string;
}

export type BotPermission = "read" | "write";

export interface NewBot {
  readonly username: string;
  readonly displayName: string;
  readonly url?: string | undefined;
  /** Both unless said. */
  readonly rights?: readonly BotPermission[] | undefined;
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
