import type { ChatPlugin } from "../../../chat/chat";
import type { ChatStore, CommandResponse } from "../../../chat/store/store";

/** The oldest response is dropped from a room that has more. */
const MAX_PER_ROOM = 50;

/** Counts down, because the events of a room have the positive numbers. */
let lastNumber = 0;

/**
 * Adds a response to the end of a room, or replaces the one with the same `number` or
 * `ephemeralId` in its position. An empty text removes it.
 */
export function putCommandResponse(
  store: ChatStore,
  roomId: string,
  response: Omit<CommandResponse, "kind" | "number" | "afterSeq"> & Partial<CommandResponse>,
): void {
  store.setState(({ commandResponses, rooms }) => {
    const before = commandResponses.get(roomId) ?? [];
    const known = before.find(({ number, ephemeralId }) =>
      ephemeralId ? ephemeralId === response.ephemeralId : number === response.number,
    );
    const next: CommandResponse = {
      kind: "commandResponse",
      number: --lastNumber,
      afterSeq: rooms.get(roomId)?.lastSeq ?? 0,
      ...known,
      buttons: [],
      blocks: [],
      ...response,
    };
    const all = known ? before.map((one) => (one === known ? next : one)) : [...before, next];
    const kept = all.filter(({ text }) => text).slice(-MAX_PER_ROOM);
    return { commandResponses: new Map(commandResponses).set(roomId, kept) };
  });
}

export const ephemeralPlugin: ChatPlugin = {
  start: ({ client, store }) => [
    client.on("ephemeral", (message) => {
      if (!store.getState().blocked.has(message.userId)) {
        putCommandResponse(store, message.roomId, { ...message, text: message.content });
      }
    }),
  ],
};
