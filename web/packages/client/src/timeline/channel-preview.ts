import type { KodamaClient } from "../client.js";
import type { ThreadSource } from "./thread.js";
import { Timeline } from "./timeline.js";
import type { ReplyOptions } from "./types.js";

/**
 * Reads public channels without joining them, and retains nothing. Pass it to `new Thread` for a
 * thread. The server sends no live messages to non-members: to follow a channel, fetch the room
 * periodically and pass its position to `advance`.
 */
export class ChannelPreview {
  readonly #client: KodamaClient;
  readonly #options: ReplyOptions;

  constructor(client: KodamaClient, options: ReplyOptions = {}) {
    this.#client = client;
    this.#options = options;
  }

  /** Opens a timeline at the message `from`, or at the end. */
  open(roomId: string, from?: number): Timeline {
    return new Timeline(this.source(), roomId, from);
  }

  /** @internal */
  source(): ThreadSource {
    const { api } = this.#client;
    const preview = true;
    return {
      ...this.#client.source(),
      ...this.#options,
      api: {
        messages: (roomId, range, options) => api.messages(roomId, range, { ...options, preview }),
        changes: {
          since: (roomId, range, options) =>
            api.changes.since(roomId, range, { ...options, preview }),
          message: (roomId, seq) => api.changes.message(roomId, seq, { preview }),
        },
      },
    };
  }
}
