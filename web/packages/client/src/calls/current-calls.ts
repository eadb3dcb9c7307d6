import { Cell } from "../runtime/readable.js";
import type { RoomCall } from "./types.js";

/** The calls in progress, by room id. */
export class CurrentCalls extends Cell<ReadonlyMap<string, RoomCall>> {
  constructor() {
    super(new Map());
  }

  update(call: RoomCall): void {
    if (call.state !== "ended") {
      this.set(new Map(this.get()).set(call.roomId, call));
    } else if (this.get().get(call.roomId)?.callId === call.callId) {
      this.remove(call.roomId);
    }
  }

  remove(roomId: string): void {
    const calls = new Map(this.get());
    if (calls.delete(roomId)) {
      this.set(calls);
    }
  }

  clear(): void {
    if (this.get().size > 0) {
      this.set(new Map());
    }
  }
}
