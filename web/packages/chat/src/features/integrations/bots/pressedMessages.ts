/**
 * The IDs of messages on which the user pressed a button. Their response is shown even after the
 * buttons are removed.
 */
export const pressedMessages = new Set<string>();
