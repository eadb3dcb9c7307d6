import { subscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { vi } from "vitest";

/** Turns of the event loop without network activity after which one millisecond passes. */
const IDLE_TURNS = 8;

const clients = new Set<Socket>();
/** The server's end of each connection, by the client's port. */
const accepted = new Map<number | undefined, Socket>();
const clientPorts = new WeakMap<Socket, number | undefined>();

subscribe("net.client.socket", (message) => {
  const { socket } = message as { socket: Socket };
  clients.add(socket);
  socket.once("connect", () => clientPorts.set(socket, socket.localPort));
});
subscribe("net.server.socket", (message) => {
  const { socket } = message as { socket: Socket };
  accepted.set(socket.remotePort, socket);
});

/** Whether `to` is reading and has not yet received all data, or the end, that `from` sent. */
function isInFlight(from: Socket, to: Socket): boolean {
  if (to.destroyed || to.readableEnded || to.readableLength > 0) {
    return false;
  }
  return from.destroyed || from.writableEnded || from.bytesWritten > to.bytesRead;
}

function isNetworkBusy(): boolean {
  for (const client of clients) {
    const server = clientPorts.has(client) ? accepted.get(clientPorts.get(client)) : undefined;
    if (server ? isInFlight(client, server) || isInFlight(server, client) : !client.destroyed) {
      return true;
    }
    if (client.destroyed) {
      clients.delete(client);
    }
  }
  return false;
}

/**
 * Replaces timers, `Date` and `performance` with a simulated clock, and returns a function that
 * restores them.
 *
 * The clock advances automatically, but only while no data is in flight between the sockets of this
 * process. The network therefore takes no simulated time, a stalled process cannot cause a timeout,
 * and a wait takes almost no real time.
 */
export function simulateTime(): () => Promise<void> {
  vi.useFakeTimers({
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"],
  });
  const timeout = vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException("timed out", "TimeoutError")), ms);
    return controller.signal;
  });
  let isRunning = true;
  const running = (async () => {
    for (let idle = 0; isRunning; await nextTurn()) {
      idle = isNetworkBusy() ? 0 : idle + 1;
      if (idle === IDLE_TURNS) {
        idle = 0;
        vi.advanceTimersByTime(1);
      }
    }
  })();
  return async () => {
    isRunning = false;
    try {
      await running;
    } finally {
      clients.clear();
      accepted.clear();
      timeout.mockRestore();
      vi.useRealTimers();
    }
  };
}

/** Lets simulated time pass. All data that was in flight has arrived when this returns. */
export function elapse(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
