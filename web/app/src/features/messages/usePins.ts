import type { Message } from "@kodama/client";
import { useEffect } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { useChat, useChatState } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { withPin } from "./pinned";

const NO_PINS: readonly Message[] = [];

/** The pins of the rooms that have been opened. Message changes keep them current. */
const cacheOf = perChat(({ client }) => {
  const store = createStore<Readonly<Record<string, readonly Message[]>>>(() => ({}));
  /** The rooms whose pins are current or loading, with the changes received while they load. */
  const requests = new Map<string, { concurrent?: Message[] | undefined }>();
  client.on("changed", (message) => {
    const { roomId } = message;
    const pins = store.getState()[roomId];
    requests.get(roomId)?.concurrent?.push(message);
    if (pins) {
      store.setState({ [roomId]: withPin(pins, message) });
    }
  });
  // Changes are not replayed after a disconnect, or for the time in which the user was no member.
  client.on("welcome", () => requests.clear());
  client.on("room", ({ roomId, change }) => change === "updated" || requests.delete(roomId));

  async function load(roomId: string): Promise<void> {
    if (requests.has(roomId)) {
      return;
    }
    const concurrent: Message[] = [];
    const request: { concurrent?: Message[] | undefined } = { concurrent };
    requests.set(roomId, request);
    const pins = await client.api.changes.pins(roomId).catch(() => undefined);
    request.concurrent = undefined;
    if (requests.get(roomId) !== request) {
      return;
    }
    if (pins) {
      store.setState({ [roomId]: concurrent.reduce(withPin, pins) });
    } else {
      requests.delete(roomId); // Keep the known pins until the next connect or visit.
    }
  }
  return { store, load };
});

/**
 * Returns the pins, most recently pinned first. They are fetched when the room is first shown on a
 * connection, and updated live.
 */
export function usePins(roomId: string): readonly Message[] {
  const cache = cacheOf(useChat());
  const connects = useChatState((state) => state.connects);
  useEffect(() => {
    if (connects > 0) {
      void cache.load(roomId);
    }
  }, [cache, roomId, connects]);
  return useStore(cache.store, (pins) => pins[roomId] ?? NO_PINS);
}
