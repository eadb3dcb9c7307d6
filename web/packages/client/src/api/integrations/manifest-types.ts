import type { AnyBotPermission, BotCommand, BotFeatures, NewBot } from "./types.js";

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
