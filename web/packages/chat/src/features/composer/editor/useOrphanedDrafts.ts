import { type Message, ProblemError } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useEffect, useSyncExternalStore } from "react";
import type { Chat } from "../../../chat/chat";
import { useChat, useChatState } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";
import { parseDraftKey } from "../../drafts/draftKey";
import { typedTextOf } from "../../drafts/draftText";
import { draftsOf } from "../../drafts/plugin";

type Reason = "room.archived.hint" | "room.gone" | "error.deleted";

/** The messages that drafts belong to, so that starting a draft does not fetch those of all others. */
const fetchedOf = perChat((chat) => {
  const messages = new Map<string, Message | undefined>();
  chat.client.on("changeGap", () => messages.clear());
  chat.client.on("restored", () => messages.clear());
  return messages;
});

/** The drafts whose room is archived or gone, or whose thread or edited message is deleted. */
export function useOrphanedDrafts() {
  const chat = useChat();
  const drafts = draftsOf(chat);
  const snapshot = useSyncExternalStore(drafts.subscribe, () =>
    JSON.stringify(drafts.keys().map((draftKey) => [draftKey, typedTextOf(drafts, draftKey)])),
  );
  const all = (JSON.parse(snapshot) as [string, string][]).map(([draftKey, stored]) => ({
    ...parseDraftKey(draftKey),
    place: draftKey,
    stored,
  }));
  const draftKeys = all.map(({ place: draftKey }) => draftKey).join();
  const roomStates = useChatState(({ rooms }) =>
    all.map(({ roomId }) => [rooms.get(roomId)?.role, rooms.get(roomId)?.archived]).join(),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: checks again when a room changes
  const { value: reasons, reload } = useLoad(
    async () => {
      // A failed check is repeated after the next connect.
      const check = async (key: string) =>
        [key, await reasonOf(chat, key).catch(() => undefined)] as const;
      return new Map(await Promise.all(draftKeys.split(",").filter(Boolean).map(check)));
    },
    [chat, draftKeys, roomStates],
    { keepPrevious: true },
  );
  useEffect(
    () =>
      chat.client.on("changed", ({ roomId, seq }) => {
        fetchedOf(chat).delete(`${roomId}/${seq}`);
        if (draftKeys.split(",").some((key) => `${key}/`.startsWith(`${roomId}/${seq}/`))) {
          void reload();
        }
      }),
    [chat, draftKeys, reload],
  );
  return all.flatMap((draft) => {
    const reason = reasons?.get(draft.place);
    return reason ? { ...draft, reason } : [];
  });
}

/**
 * Returns why a draft cannot be sent, or undefined if it can. Rejects if the server does not
 * respond.
 */
async function reasonOf(chat: Chat, draftKey: string): Promise<Reason | undefined> {
  const { client, store, timelines } = chat;
  const { roomId, seq, isEdit } = parseDraftKey(draftKey);
  const room = store.getState().rooms.get(roomId) ?? (await found(client.api.room(roomId)));
  if (!room || room.role === null) {
    return "room.gone";
  }
  if (room.archived) {
    return "room.archived.hint";
  }
  if (!seq) {
    return undefined;
  }
  const fetched = fetchedOf(chat);
  const place = `${roomId}/${seq}`;
  const message =
    timelines.findMessage(roomId, seq) ??
    fetched.get(place) ??
    (await found(client.api.changes.message(roomId, seq)));
  fetched.set(place, message);
  // A thread with replies can still be opened after its first message is deleted.
  const isReachable =
    message && (message.messageType !== "deleted" || (!isEdit && message.replies));
  return isReachable ? undefined : "error.deleted";
}

async function found<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ProblemError && error.code === "not_found") {
      return undefined;
    }
    throw error;
  }
}
