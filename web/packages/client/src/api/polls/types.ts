import type { MessageCallOptions } from "../messages/call-options.js";

/** The options of a vote or a confirmation. */
export interface ResponseOptions extends MessageCallOptions {
  /** The text that the user saw. If the message now has another, the call rejects with `changed`. */
  readonly seenContent?: string | undefined;
}
