import type { HttpCalls } from "../../http/http-client.js";
import type { CallOptions, CustomEmoji, EmojiList } from "../../types.js";

/**
 * The server's own emoji. Its settings say whether members may add some; they change what they added
 * themselves, administrators everything.
 */
export class EmojiApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  /** By name. */
  list(options?: CallOptions): Promise<EmojiList> {
    return this.#calls.call("GET", "/emoji", undefined, options);
  }

  /** Adds one, or gives it another picture: a PNG, JPEG, WebP or GIF of at most 256 KiB. */
  put(name: string, picture: Blob, options?: CallOptions): Promise<CustomEmoji> {
    return this.#calls.call("PUT", pathOf(name), picture, options);
  }

  remove(name: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", pathOf(name), undefined, options);
  }
}

function pathOf(name: string): string {
  return `/emoji/${encodeURIComponent(name)}`;
}
