import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { CustomEmoji, EmojiList } from "../schemas.js";

/**
 * Manages custom emoji. The server settings determine whether members can add emoji. Members can
 * change only the emoji they added; administrators can change all.
 */
export class EmojiApi extends ApiBase {
  /** Returns the custom emoji, sorted by name. */
  list(options?: CallOptions): Promise<EmojiList> {
    return this.http.get("/emoji", options);
  }

  /** Adds an emoji or replaces its image: a PNG, JPEG, WebP or GIF of at most 256 KiB. */
  put(name: string, image: Blob, options?: CallOptions): Promise<CustomEmoji> {
    return this.http.put(emojiPath(name), image, options);
  }

  remove(name: string, options?: CallOptions): Promise<void> {
    return this.http.delete(emojiPath(name), options);
  }
}

function emojiPath(name: string): string {
  return `/emoji/${encodeURIComponent(name)}`;
}
