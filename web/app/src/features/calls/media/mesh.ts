import type { CallParticipant } from "@kodama/client";
import { Peer, type PeerHost } from "./peer";
import { parseSignal } from "./signals";

/** Keeps one `Peer` for each other participant that the server lists. */
export class Mesh {
  readonly #host: PeerHost;
  readonly #peers = new Set<Peer>();

  constructor(host: PeerHost) {
    this.#host = host;
  }

  /** In the order of joining. */
  get peers(): readonly Peer[] {
    return [...this.#peers];
  }

  /** A session that replaces another one of the same user takes over its connection. */
  setParticipants(others: readonly CallParticipant[]): void {
    const sizeBefore = this.#peers.size;
    const sessions = new Set(others.map(({ sessionId }) => sessionId));
    const departed = () => this.peers.filter((peer) => !sessions.has(peer.sessionId));
    for (const { sessionId, userId } of others.filter((other) => !this.#find(other.sessionId))) {
      const previous = departed().find((peer) => peer.userId === userId);
      const peer = previous ?? new Peer(userId, sessionId, this.#host);
      this.#peers.add(peer);
      peer.greet(sessionId);
    }
    for (const peer of departed()) {
      this.#peers.delete(peer);
      peer.close();
    }
    if (this.#peers.size !== sizeBefore) {
      this.forEachPeer((peer) => peer.update());
    }
    this.#host.onChange();
  }

  /** Ignores a session that is not listed yet. It is greeted, and replies, once it is listed. */
  receive(sessionId: string, data: unknown): void {
    const signal = parseSignal(data);
    if (signal) {
      this.#find(sessionId)?.receive(signal);
    }
  }

  forEachPeer(action: (peer: Peer) => void): void {
    this.#peers.forEach(action);
  }

  #find(sessionId: string): Peer | undefined {
    return this.peers.find((peer) => peer.sessionId === sessionId);
  }
}
