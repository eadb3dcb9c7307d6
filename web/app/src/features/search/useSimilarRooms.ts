import { byActivity, nameOfRoom, useChat } from "@kodama/chat";
import type { Channel, Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { matchesWithTypo } from "@kodama/ui/text";

/** The halves of a shorter name match too many channels. */
const MIN_SERVER_LENGTH = 6;

/** Finds the user's rooms whose names are one typo away from a query, or else such channels. */
export function useSimilarRooms(query: string, isEnabled: boolean) {
  const t = useT();
  const { store, client } = useChat();
  const state = store.getState();
  const name = query.replace(/^[#@]/, "");
  const rooms: readonly Room[] = isEnabled
    ? byActivity(state.rooms).filter((room) => matchesWithTypo(nameOfRoom(room, state, t), name))
    : [];
  const channels = useLoad(
    async (signal): Promise<readonly Channel[]> => {
      // The server needs an exact part of the name. One typo leaves one of these intact.
      const letters = [...name];
      const middle = letters.length >> 1;
      const halves = [letters.slice(0, middle), letters.slice(middle + 1)];
      const found = await Promise.all(
        halves.map((half) => client.api.channels(half.join(""), { signal })),
      );
      const byId = new Map(found.flat().map((channel) => [channel.roomId, channel]));
      return [...byId.values()].filter((channel) => matchesWithTypo(channel.name, name));
    },
    [client, name],
    { enabled: isEnabled && rooms.length === 0 && [...name].length >= MIN_SERVER_LENGTH },
  );
  return { rooms, channels: channels.value ?? [], searching: channels.loading };
}
