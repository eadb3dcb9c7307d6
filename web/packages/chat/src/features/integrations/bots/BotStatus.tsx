import { liveEvents } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import { Suspense, useEffect, useLayoutEffect, useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { perChat } from "../../../chat/perChat";
import { useName } from "../../../chat/store/names";
import { withTyping } from "../../../chat/store/typing";

const WorkingStatus = lazyComponent(() => import("./WorkingStatus"));

const EXPIRY_MS = 2 * 60_000;
/** The text that the server sends for an agent session's status `processing`. */
const WORKING = "is working…";

interface Status {
  readonly userId: string;
  readonly text: string;
  readonly threadSeq: number | undefined;
}

/** The status that each open room shows, for a thread that opens after the event. */
const roomStatusesOf = perChat(() => new Map<string, Status>());

/** The latest status of a bot, such as "is thinking…", in a whole room or in one thread. */
export default function BotStatus({
  roomId,
  rootSeq,
}: {
  readonly roomId: string;
  readonly rootSeq?: number;
}) {
  const chat = useChat();
  const { client, store } = chat;
  const roomStatuses = roomStatusesOf(chat);
  const [status, setStatus] = useState<Status>();
  useEffect(() => {
    const earlier = roomStatuses.get(roomId);
    if (earlier && earlier.threadSeq === rootSeq) {
      setStatus(earlier);
    }
    const clear = (userId: string, threadSeq: number | undefined) =>
      setStatus((shown) =>
        shown?.userId === userId && shown.threadSeq === threadSeq ? undefined : shown,
      );
    const watch = liveEvents(client).watch(
      roomId,
      ({ name, data, userId }) => {
        if (name !== "$status" || !userId || store.getState().blocked.has(userId)) {
          return;
        }
        const { text, thread_seq: threadSeq } = data as { text: string; thread_seq?: number };
        if (text === "") {
          clear(userId, threadSeq);
        } else if (rootSeq === undefined || rootSeq === threadSeq) {
          setStatus({ userId, text, threadSeq });
        }
      },
      () => setStatus(undefined),
    );
    const unsubscribe = client.on("message", (message) => {
      if (message.roomId === roomId) {
        clear(message.userId, message.threadSeq);
      }
    });
    return () => {
      watch.end();
      unsubscribe();
      setStatus(undefined);
    };
  }, [client, store, roomStatuses, roomId, rootSeq]);
  useEffect(() => {
    if (!status || rootSeq !== undefined) {
      return;
    }
    roomStatuses.set(roomId, status);
    return () => void roomStatuses.delete(roomId);
  }, [roomStatuses, roomId, rootSeq, status]);
  useEffect(() => {
    const timer = status && setTimeout(() => setStatus(undefined), EXPIRY_MS);
    return () => clearTimeout(timer);
  }, [status]);
  // For other clients, the server also reports the bot as typing.
  const isTyping = useChatState(({ typing }) => typing.get(roomId)?.includes(status?.userId ?? ""));
  useLayoutEffect(() => {
    if (status && isTyping) {
      const stopped = { roomId, userId: status.userId, isTyping: false };
      store.setState(({ typing }) => ({ typing: withTyping(typing, stopped, client.userId) }));
    }
  }, [client, store, roomId, status, isTyping]);
  return status && <StatusLine key={status.text} {...status} />;
}

function StatusLine({ userId, text }: Status) {
  return (
    <p className="truncate leading-6">
      <bdi translate="no">{useName(userId)}</bdi>
      <Suspense>{text === WORKING ? <WorkingStatus /> : <bdi>{` ${text}`}</bdi>}</Suspense>
    </p>
  );
}
