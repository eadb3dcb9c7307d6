import type { ChatStore, Told } from "../../../chat/store/store";

/** Adds it to those of a room, or takes it away where it is there already. */
export function toggleTold(store: ChatStore, roomId: string, told: Told): void {
  store.setState((state) => {
    const before = state.told.get(roomId) ?? [];
    const without = before.filter(({ number }) => number !== told.number);
    const next = without.length < before.length ? without : [...before, told];
    return { told: new Map(state.told).set(roomId, next) };
  });
}
