import type { Message } from "@kodama/client";
import type { ChatParts } from "./readTracker";
import { fetchState } from "./stateBatch";

/** Up to this size, every member's app asks the server about each group mention. */
const LARGE_ROOM = 100;
/** The apps of a large room spread their checks over this time. */
const RECHECK_WITHIN_MS = 120_000;

/**
 * `isForOthers` tests whether a message in a large room mentions only groups that the user is not in, and
 * so needs no refetch. No frame announces a new membership, so the user's groups are checked again some
 * time after such a message. `onJoined` is called if there is a new one.
 */
export function watchOwnGroups(
  { client, store, refresher }: ChatParts,
  onJoined: () => void,
): { load(): void; isForOthers(message: Message): boolean } {
  const { api } = client;
  let own: readonly string[] | undefined;
  let isScheduled = false;
  const load = async () => {
    isScheduled = false;
    const { groups } = await fetchState(api, "groups", async () => ({
      groups: await api.groups.mine(),
    }));
    const ids = groups.map(({ groupId }) => groupId);
    if (ids.some((id) => own && !own.includes(id))) {
      onJoined();
    }
    own = ids;
  };
  return {
    load: () => void refresher.runNow("groups", load),
    isForOthers({ roomId, groupMentions }) {
      const isForOthers =
        (store.getState().rooms.get(roomId)?.membersCount ?? 0) > LARGE_ROOM &&
        !!groupMentions?.every(({ groupId }) => groupId && own && !own.includes(groupId));
      if (isForOthers && !isScheduled) {
        isScheduled = true;
        setTimeout(() => refresher.enqueue("groups", load), Math.random() * RECHECK_WITHIN_MS);
      }
      return isForOthers;
    },
  };
}
