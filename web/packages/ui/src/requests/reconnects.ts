const listeners = new Set<() => void>();

/** Calls `listener` whenever the server is reachable again. Returns a function that unsubscribes. */
export function onReconnect(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Called when the WebSocket has connected after an interruption. */
export function reportReconnect(): void {
  for (const listener of [...listeners]) {
    listener();
  }
}
