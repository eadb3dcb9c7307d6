import type { ChatStore, CommandResponse } from "../../../chat/store/store";

/** Adds an ephemeral response to a room, or removes it if it is already there. */
export function toggleCommandResponse(
  store: ChatStore,
  roomId: string,
  response: CommandResponse,
): void {
  store.setState((state) => {
    const before = state.commandResponses.get(roomId) ?? [];
    const without = before.filter(({ number }) => number !== response.number);
    const next = without.length < before.length ? without : [...before, response];
    return { commandResponses: new Map(state.commandResponses).set(roomId, next) };
  });
}
