import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { createServer } from "node:net";

/** Below the ephemeral range, so that no outgoing connection takes a port before its server does. */
const FIRST_PORT = 11_000;
const LAST_PORT = 32_000;
const MAX_ATTEMPTS = 100;

/**
 * Returns a free TCP port and reserves it until this process exits. As in Java's
 * `SystemPrograms.freePort`, the reservation is the UDP port of the same number, so it also holds
 * while a server restarts.
 *
 * @param offsets the ports to reserve, relative to the returned one
 */
export async function freePort(offsets: readonly number[] = [0]): Promise<number> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const base = randomInt(FIRST_PORT, LAST_PORT - Math.max(...offsets));
    const reserved = await Promise.all(offsets.map((offset) => reserve(base + offset)));
    if (reserved.every(Boolean)) {
      return base;
    }
  }
  throw new Error(`No free port was found between ${FIRST_PORT} and ${LAST_PORT}.`);
}

/** Returns false if the port is in use, or if this or another process has reserved it. */
export function reserve(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const reservation = createSocket("udp4").unref();
    const release = () => reservation.close(() => resolve(false));
    reservation.once("error", release).bind(port, "127.0.0.1", () => {
      const probe = createServer().once("error", release);
      probe.listen(port, "127.0.0.1", () => probe.close(() => resolve(true)));
    });
  });
}
