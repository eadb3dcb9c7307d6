import type { Message } from "@kodama/client";
import type { ChatParts } from "./readTracker";

/** Up to this size, every member's app asks the server about each group mention. */
const LARGE_ROOM = 100;
/** The apps of a large room spread their checks over this time. */
const RECHECK_WITHIN_MS = 120_000;

/**
 * Returns a test for whether a message in a large room mentions only groups that the user is not in, and
 * so needs no refetch. No frame announces a new membership, so the user's groups are checked again some
 * time after such a message. `onJoined` is called if there is a new one.
 */
export function watchOwnGroups(
  { client, store, refresher }: ChatParts,
  onJoined: () => void,
): (message: Message) => boolean {
  let own: readonly string[] | undefined;
  let isScheduled = false;
  const load = async () => {
    isScheduled = false;
    const ids = (await client.api.groups.mine()).map(({ groupId }) => groupId);
    if (ids.some((id) => own && !own.includes(id))) {
      onJoined();
    }
    own = ids;
  };
  void refresher.runNow("groups", load);
  return ({ roomId, groupMentions }) => {
    const isForOthers =
      (store.getState().rooms.get(roomId)?.membersCount ?? 0) > LARGE_ROOM &&
      !!groupMentions?.every(({ groupId }) => groupId && own && !own.includes(groupId));
    if (isForOthers && !isScheduled) {
      isScheduled = true;
      setTimeout(() => refresher.enqueue("groups", load), Math.random() * RECHECK_WITHIN_MS);
    }
    return isForOthers;
  };
}
