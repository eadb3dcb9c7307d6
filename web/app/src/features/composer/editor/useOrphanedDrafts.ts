import { ProblemError } from "@kodama/client";
import { useEffect, useState, useSyncExternalStore } from "react";
import type { Chat } from "../../../chat/chat";
import { useChat, useChatState } from "../../../chat/context";
import { draftsOf } from "../../drafts/plugin";

type Reason = "room.archived.hint" | "room.gone" | "error.deleted";

/** The drafts whose room is archived or gone, or whose thread or edited message is deleted. */
export function useOrphanedDrafts() {
  const chat = useChat();
  const drafts = draftsOf(chat);
  const snapshot = useSyncExternalStore(drafts.subscribe, () =>
    JSON.stringify(drafts.keys().map((draftKey) => [draftKey, drafts.peek(draftKey)])),
  );
  const all = (JSON.parse(snapshot) as [string, string][]).map(([draftKey, stored]) => ({
    ...parseDraftKey(draftKey),
    place: draftKey,
    stored,
  }));
  const [reasons, setReasons] = useState<Readonly<Record<string, Reason | undefined>>>({});
  const draftKeys = all.map(({ place: draftKey }) => draftKey).join();
  const roomStates = useChatState(({ rooms, connection }) =>
    [
      connection.status === "online",
      ...all.map(({ roomId }) => [rooms.get(roomId)?.role, rooms.get(roomId)?.archived]),
    ].join(),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: checks again when a room or the connection changes
  useEffect(() => {
    let isCurrent = true;
    const check = (draftKey: string) =>
      reasonOf(chat, draftKey).then(
        (reason) => isCurrent && setReasons((before) => ({ ...before, [draftKey]: reason })),
        () => undefined, // Checked again after the next connect.
      );
    const checked = draftKeys.split(",").filter(Boolean);
    checked.forEach(check);
    const stop = chat.client.on("changed", ({ roomId, seq }) => {
      checked.filter((draftKey) => `${draftKey}/`.startsWith(`${roomId}/${seq}/`)).forEach(check);
    });
    return () => {
      isCurrent = false;
      stop();
    };
  }, [chat, draftKeys, roomStates]);
  return all.flatMap((draft) => {
    const reason = reasons[draft.place];
    return reason ? { ...draft, reason } : [];
  });
}

/** Parses the draft key of a room, thread or edit. */
function parseDraftKey(draftKey: string) {
  const [roomId = "", seq, kind] = draftKey.split("/");
  return { roomId, seq: seq === undefined ? undefined : Number(seq), isEdit: kind === "edit" };
}

/**
 * Returns why a draft cannot be sent, or undefined if it can. Rejects if the server does not
 * respond.
 */
async function reasonOf(
  { client, store, timelines }: Chat,
  draftKey: string,
): Promise<Reason | undefined> {
  const { roomId, seq, isEdit } = parseDraftKey(draftKey);
  const room = store.getState().rooms.get(roomId) ?? (await found(client.api.room(roomId)));
  if (!room || room.role === null) {
    return "room.gone";
  }
  if (room.archived) {
    return "room.archived.hint";
  }
  if (seq === undefined) {
    return undefined;
  }
  const message =
    timelines.findMessage(roomId, seq) ?? (await found(client.api.changes.message(roomId, seq)));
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
