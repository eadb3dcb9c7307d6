import type { Message } from "@kodama/client";

/** Applies a message change to a room's pins, which are ordered most recently pinned first. */
export function withPin(pins: readonly Message[], message: Message): readonly Message[] {
  const known = pins.find(({ seq }) => seq === message.seq);
  const isOld = known !== undefined && (known.rev ?? 0) >= (message.rev ?? 0);
  if (isOld || (known === undefined && message.pinnedAt === undefined)) {
    return pins;
  }
  const others = pins.filter((pin) => pin !== known);
  return message.pinnedAt === undefined
    ? others
    : [...others, message].sort((a, b) => (b.pinnedAt ?? "").localeCompare(a.pinnedAt ?? ""));
}
