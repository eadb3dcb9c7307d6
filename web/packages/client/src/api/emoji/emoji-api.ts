import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { CustomEmoji, EmojiList } from "./types.js";

/**
 * The server's own emoji. Its settings say whether members may add some; they change what they added
 * themselves, administrators everything.
 */
export class EmojiApi extends ApiBase {
  /** By name. */
  list(options?: CallOptions): Promise<EmojiList> {
    return this.http.get("/emoji", options);
  }

  /** Adds one, or gives it another picture: a PNG, JPEG, WebP or GIF of at most 256 KiB. */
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
