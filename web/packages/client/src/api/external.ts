/**
 * Names a user or a room by your application's own ID, wherever the HTTP API takes a user ID or a
 * room ID. For API keys and administrators.
 */
export function external(externalId: string): string {
  return `external:${externalId}`;
}
