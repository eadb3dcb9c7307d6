import type { AnyBotPermission, BotCommand, NewBot } from "./types.js";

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

/** A bot that takes its omitted fields from a Slack app manifest. */
export interface NewManifestBot extends Partial<NewBot> {
  readonly manifest: string;
}

/** The settings that a Slack app manifest would give a bot. */
export interface ManifestPreview {
  readonly username: string;
  readonly displayName: string;
  /** Empty for Socket Mode. Absent if the manifest has no usable URL. */
  readonly url?: string;
  /** The first request URL that was ignored as a placeholder. */
  readonly placeholderUrl?: string;
  readonly rights: readonly AnyBotPermission[];
  readonly extraRights: readonly string[];
  readonly commands: readonly BotCommand[];
  readonly features: BotFeatures;
  /** The scopes, events and features that need each right. */
  readonly reasons: readonly { readonly right: string; readonly neededBy: readonly string[] }[];
  readonly unsupported: readonly {
    readonly type: "scope" | "user_scope" | "event" | "user_event" | "feature";
    readonly name: string;
  }[];
}
