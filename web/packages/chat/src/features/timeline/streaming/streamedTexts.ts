import { perChat } from "../../../chat/perChat";

/**
 * The last text of each answer that was shown while it grew, by message ID. It lets a row that
 * scrolls back into view start with its previous height.
 */
export const streamedTextsOf = perChat(() => new Map<string, string>());
