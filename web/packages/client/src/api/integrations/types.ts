import type { CallOptions } from "../../http/types.js";
import type { Block, MessageButton } from "../schemas.js";

export interface InteractionOptions extends CallOptions {
  /** Identifies this client, in 1 to 64 letters, digits, `-` and `_`. A modal opens only there. */
  readonly tabId?: string | undefined;
}

export interface PressOptions extends InteractionOptions {
  /**
   * If the button has a confirmation dialog, returns it instead of calling the bot. When the user
   * accepts it, press the button again without this option.
   */
  readonly askConfirmation?: boolean;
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
