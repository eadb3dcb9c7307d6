import { roomIdOfLink } from "@kodama/chat/channels";
import type { Room } from "@kodama/client";

/** What can follow the name of a channel. Japanese needs no space. */
const AFTER_NAME = /^(?:[にへで]?(?:[\s,、]+|$)|[にへで]|(?=[毎隔]))/;

/**
 * Splits the argument of `/remind` into its channel and the rest. The room is undefined for a private
 * reminder, and null if the user is in no such channel.
 */
export function splitTarget(
  argument: string,
  rooms: readonly Room[],
): { room: Room | null | undefined; rest: string } {
  const joined = rooms.filter(({ role, name }) => role && name);
  const [link = "", url = ""] =
    /^\[#[^\]]*\]\((https?:\/\/[\w.:[\]-]+\/[^\s)]*)\)/.exec(argument) ?? [];
  if (link) {
    const room = joined.find(({ roomId }) => roomId === roomIdOfLink(url));
    return { room: room ?? null, rest: argument.slice(link.length).replace(AFTER_NAME, "") };
  }
  if (!/^[#＃]/.test(argument)) {
    return {
      room: undefined,
      rest: argument.replace(/^(?:me(?:\s+|$)|(?:私|自分)に[\s、]*)/i, ""),
    };
  }
  const [longest] = joined
    .map((room) => ({ room, rest: argument.slice(1 + (room.name ?? "").length) }))
    .filter(
      ({ room, rest }) =>
        argument
          .slice(1)
          .toLowerCase()
          .startsWith((room.name ?? "").toLowerCase()) && AFTER_NAME.test(rest),
    )
    .sort((a, b) => a.rest.length - b.rest.length);
  return { room: longest?.room ?? null, rest: longest?.rest.replace(AFTER_NAME, "") ?? "" };
}
