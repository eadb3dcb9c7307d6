import { join } from "node:path";
import type { Host } from "./host.js";
import { type Network, PUBLIC_PREFIX } from "./network.js";

const START_SCRIPT = join(import.meta.dirname, "../../../../deploy/coturn/start.sh");

export const RELAY_ADDRESS = `${PUBLIC_PREFIX}.2`;
export const RELAY_PORT = 3478;
export const RELAY_SECRET = "a-turn-secret-for-the-browser-tests";
const RELAY_URL = `turn:${RELAY_ADDRESS}:${RELAY_PORT}`;

/** The flags that make a Kodama server use the relay. */
export const RELAY_FLAGS = [
  `--calls.turn-urls=${RELAY_URL}?transport=udp,${RELAY_URL}?transport=tcp`,
  `--calls.turn-secret=${RELAY_SECRET}`,
];

export interface CoturnOptions {
  readonly secret?: string;
  /** Additional options of `turnserver`. */
  readonly flags?: readonly string[];
  /** Gives coturn a private address and forwards only its listening port, as for a container. */
  readonly behindNat?: boolean;
}

/**
 * Starts coturn as the deployments do, on a new host that is reachable at `RELAY_ADDRESS`. It stops
 * with that host or the network.
 */
export async function startCoturn(network: Network, options: CoturnOptions = {}): Promise<Host> {
  const { secret = RELAY_SECRET, flags = [], behindNat } = options;
  const host = behindNat
    ? await addHostBehindNat(network)
    : await network.addPublicHost(RELAY_ADDRESS);
  const variables = [`KODAMA_CALLS_TURN_SECRET=${secret}`, `TMPDIR=${host.folder}`];
  await host.serve(RELAY_PORT, "env", ...variables, START_SCRIPT, ...flags);
  // coturn opens its listeners one after another, starting with the loopback address.
  await host.run(`
    for protocol in tcp udp; do
      until ss -4Hnl --$protocol sport = ${RELAY_PORT} | grep -qvF 127.0.0.1; do sleep 0.05; done
    done`);
  return host;
}

async function addHostBehindNat(network: Network): Promise<Host> {
  const lan = await network.addLan({ publicAddress: RELAY_ADDRESS });
  await lan.forward(RELAY_PORT);
  return lan.computer;
}
