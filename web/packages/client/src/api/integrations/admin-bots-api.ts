import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  AnyBotPermission,
  Bot,
  BotChange,
  BotKeys,
  ManifestPreview,
  NewBot,
  UnsupportedSlackMethod,
} from "../schemas.js";
import type { NewManifestBot } from "./manifest-types.js";

/** Manages bot accounts. For administrators. */
export class AdminBotsApi extends ApiBase {
  list(options?: CallOptions): Promise<readonly Bot[]> {
    return this.http.list("/admin/bots", "bots", options);
  }

  /** Returns the settings that a Slack app manifest in JSON or YAML would give a bot. */
  previewManifest(manifest: string, options?: CallOptions): Promise<ManifestPreview> {
    return this.http.post("/admin/slack/manifest-preview", { manifest }, options);
  }

  add(bot: NewBot | NewManifestBot, options?: CallOptions): Promise<Bot & BotKeys> {
    return this.http.post("/admin/bots", toBody(bot), options);
  }

  /** Updates a bot. The response has a `secret` if the bot had no URL before. */
  change(
    userId: string,
    change: BotChange<AnyBotPermission>,
    options?: CallOptions,
  ): Promise<Bot & Pick<BotKeys, "secret">> {
    return this.http.patch(botPath(userId), toBody(change), options);
  }

  /** Rotates a bot's keys. The old keys are revoked immediately. */
  renew(userId: string, options?: CallOptions): Promise<BotKeys> {
    return this.http.post(`${botPath(userId)}/token`, undefined, options);
  }

  /** Returns the unsupported Slack API methods that bots have called, most called first. */
  unsupportedMethods(options?: CallOptions): Promise<readonly UnsupportedSlackMethod[]> {
    return this.http.list("/admin/slack/unsupported-methods", "methods", options);
  }

  /** Removes a bot. Its messages remain. */
  remove(userId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(botPath(userId), options);
  }
}

function toBody(bot: BotChange<AnyBotPermission>): object {
  const { features } = bot;
  return toWire({
    ...bot,
    features:
      features &&
      toWire({
        ...features,
        shortcuts: features.shortcuts?.map(toWire),
        agent: features.agent && toWire(features.agent),
      }),
  });
}

function botPath(userId: string): string {
  return `/admin/bots/${encodeURIComponent(userId)}`;
}
