// The WebSocket close codes that the client uses. Import this module as the namespace `CloseCode`.

export const NORMAL = 1000;
/** The connection ended without a close frame. */
export const ABNORMAL = 1006;
/** The client reconnects and sends one message at a time to find the oversized frame. */
export const FRAME_TOO_LARGE = 1009;
export const RESTARTING = 1012;
export const TRY_AGAIN_LATER = 1013;
/** The client reconnects with a new token. */
export const UNAUTHENTICATED = 4401;
export const NO_HEARTBEAT = 4408;
/** Another connection has taken over the device id. The client does not reconnect. */
export const REPLACED = 4409;
