import { connect, type Server, type Socket } from "node:net";
import { Host, splice } from "./host.js";

/** The simulated internet uses a range that is reserved for documentation (RFC 5737). */
export const PUBLIC_PREFIX = "203.0.113";
const WEB_ADDRESS = `${PUBLIC_PREFIX}.1`;

export interface LanOptions {
  /**
   * A symmetric NAT, the default, picks a new port for each destination, so two of them need a
   * relay. A cone NAT keeps the port, so STUN is enough.
   */
  readonly nat?: "symmetric" | "cone";
  /** A computer to move here from another LAN. Its TCP connections stall without an error. */
  readonly computer?: Host;
  readonly publicAddress?: string;
}

/** A private network with one computer, behind a router that drops unsolicited packets. */
export interface Lan {
  readonly computer: Host;
  /** Makes the router drop the protocol's packets. */
  block(protocol: "udp" | "tcp"): Promise<void>;
  /** Forwards a TCP and UDP port of the public address to the computer. */
  forward(port: number): Promise<void>;
}

/**
 * A simulated internet of network namespaces. It has no link to the real machine's network.
 *
 * ```
 * computer ── router (NAT) ──┐        ┌── published servers
 *                            ├ bridge ┤
 * computer ── router (NAT) ──┘        └── public hosts, such as coturn
 * ```
 */
export class Network {
  readonly #internet: Host;
  readonly #hosts: Host[] = [];
  readonly #published = new Map<number, Server>();
  readonly #connections = new Set<Socket>();
  #nextLan = 100;

  private constructor(internet: Host) {
    this.#internet = internet;
  }

  static async create(): Promise<Network> {
    const internet = await Host.create();
    await internet.run(`
      ip link add name internet up type bridge
      ip address add ${WEB_ADDRESS}/24 dev internet`);
    return new Network(internet);
  }

  /**
   * Makes a server on the real loopback interface reachable from LANs that are added later. Its URL
   * stays the same, because browsers allow the microphone without HTTPS only on a loopback address.
   */
  async publish(url: string): Promise<void> {
    const port = Number(new URL(url).port);
    const server = await this.#internet.listen(port);
    this.#published.set(port, server);
    server.on("connection", (socket) => {
      this.#connections.add(socket);
      socket.once("close", () => this.#connections.delete(socket));
      splice(socket, connect(port, "127.0.0.1"));
    });
  }

  async addPublicHost(address: string): Promise<Host> {
    const host = await this.#addHost();
    await this.#internet.run(`
      ip link add name to${host.pid} up master internet type veth peer name wan netns ${host.pid}`);
    await host.run(`
      ip address add ${address}/24 dev wan
      ip link set wan up`);
    return host;
  }

  async addLan(options: LanOptions = {}): Promise<Lan> {
    const id = this.#nextLan++;
    const publicAddress = options.publicAddress ?? `${PUBLIC_PREFIX}.${id}`;
    const router = await this.addPublicHost(publicAddress);
    await options.computer?.run("ip link delete eth0");
    const computer = options.computer ?? (await this.#addComputer());
    await router.run(`
      ip link add name lan up type veth peer name eth0 netns ${computer.pid}
      ip address add 192.168.${id}.1/24 dev lan
      echo 1 >/proc/sys/net/ipv4/ip_forward
      nft 'table ip router {
        chain prerouting { type nat hook prerouting priority -100; }
        chain input { type filter hook input priority 0; policy drop; }
        chain forward {
          type filter hook forward priority 0
          ct state invalid drop
          ct state new tcp flags & syn == 0 drop
        }
        chain postrouting {
          type nat hook postrouting priority 100
          oifname wan masquerade ${options.nat === "cone" ? "" : "fully-random"}
        }
      }'`);
    // An IPv6 link-local address appears after a delay, and Chromium then aborts its requests.
    await computer.run(`
      ip link set eth0 addrgenmode none
      ip link set eth0 up
      ip address add 192.168.${id}.2/24 dev eth0
      ip route add default via 192.168.${id}.1
      until ip link show eth0 | grep -q 'state UP'; do sleep 0.05; done`);
    const addRule = async (rule: string) => {
      await router.run(`nft 'add rule ip router ${rule}'`);
    };
    return {
      computer,
      block: (protocol) => addRule(`forward ip protocol ${protocol} drop`),
      forward: (port) => addRule(`prerouting iifname wan th dport ${port} dnat to 192.168.${id}.2`),
    };
  }

  async close(): Promise<void> {
    for (const server of this.#published.values()) {
      server.close();
    }
    for (const socket of this.#connections) {
      socket.destroy();
    }
    await Promise.all([this.#internet, ...this.#hosts].map((host) => host.close()));
  }

  async #addHost(): Promise<Host> {
    const host = await Host.create(this.#internet);
    this.#hosts.push(host);
    return host;
  }

  /** Adds a host that sends connections to the published loopback ports through its router. */
  async #addComputer(): Promise<Host> {
    const computer = await this.#addHost();
    const redirects = [...this.#published.keys()].map(
      (port) => `ip daddr 127.0.0.1 tcp dport ${port} dnat to ${WEB_ADDRESS};`,
    );
    await computer.run(`
      echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
      nft 'table ip computer {
        chain output { type nat hook output priority -100; ${redirects.join(" ")} }
        chain postrouting { type nat hook postrouting priority 100; ct status dnat masquerade; }
      }'`);
    return computer;
  }
}
