type Frame = Record<string, unknown> & { type: string };

interface FakeConnection {
  readonly userId: string | undefined;
  readonly sessionId: string;
  watchedRooms: string[];
  send(frame: Frame): void;
}

interface FakeServer {
  readonly connections: ReadonlySet<FakeConnection>;
  readonly rooms: ReadonlyMap<string, { readonly members: ReadonlySet<string> }>;
}

/** The live events of the fake server, including retained values. */
export class FakeEvents {
  readonly #server: FakeServer;
  readonly #retained = new Map<string, Frame>();

  constructor(server: FakeServer) {
    this.#server = server;
  }

  /** Sends the retained values and watcher count of each room, including already watched ones. */
  watch(connection: FakeConnection, userId: string, roomIds: string[]): void {
    connection.watchedRooms = roomIds.filter((room_id) => {
      const isMember = this.#server.rooms.get(room_id)?.members.has(userId) === true;
      if (!isMember) {
        const refusal = { code: "not_found", message: "there is no such room" };
        connection.send({ type: "error", ...refusal, room_id });
      }
      return isMember;
    });
    for (const room_id of connection.watchedRooms) {
      for (const event of [...this.#retained.values()].filter(
        (one) => one["room_id"] === room_id,
      )) {
        connection.send(event);
      }
      const data = this.#watching(room_id).length;
      connection.send({ type: "event", room_id, name: "watchers", data });
    }
  }

  /** Publishes an event from a client or, without `connection`, from the application's backend. */
  publish({ room_id, name, data, keep }: Partial<Frame>, connection?: FakeConnection): void {
    const sender = connection && { user_id: connection.userId, from: connection.sessionId };
    const timestamp = new Date().toISOString();
    const retention = keep ? { keep } : {};
    const event = { type: "event", room_id, name, data, ...retention, ...sender, timestamp };
    const key = `${room_id} ${name} ${keep === "here" && connection?.sessionId}`;
    if (data === null) {
      this.#retained.delete(key);
    } else if (keep) {
      this.#retained.set(key, event);
    }
    for (const watching of this.#watching(String(room_id))) {
      watching.send(event);
    }
  }

  /** Expires all retained values without notifying watchers. */
  expireAll(): void {
    this.#retained.clear();
  }

  onClose(connection: FakeConnection): void {
    for (const event of [...this.#retained.values()]) {
      if (event["keep"] === "here" && event["from"] === connection.sessionId) {
        this.publish({ ...event, data: null }, connection);
      }
    }
  }

  #watching(roomId: string): FakeConnection[] {
    return [...this.#server.connections].filter((one) => one.watchedRooms.includes(roomId));
  }
}
