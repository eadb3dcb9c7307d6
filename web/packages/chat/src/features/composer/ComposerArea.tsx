import { lazyComponent } from "@kodama/ui";
import { type ComponentProps, Suspense } from "react";
import { useStore } from "zustand";
import { useChat, useIsBlocked } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { queuedOf } from "../attachments/plugin";
import { draftKeyOf } from "../drafts/draftKey";
import { mayPost } from "../messages/permissions";
import { scheduledOf } from "../scheduled/scheduledList";
import { Composer } from "./Composer";

const BlockedNote = lazyComponent(() => import("../moderation/BlockedNote"));
const JoinBar = lazyComponent(() => import("../channels/JoinBar"));
const QueuedList = lazyComponent(() => import("./QueuedList"));
const ReadOnlyNote = lazyComponent(() => import("./ReadOnlyNote"));
const ScheduledNote = lazyComponent(() => import("../scheduled/ScheduledNote"));

/** The composer, or the reason why the user cannot write in this room. The draft stays stored. */
export function ComposerArea(props: ComponentProps<typeof Composer>) {
  const { room, rootSeq } = props;
  const { archived, peer } = room;
  const isBlocked = useIsBlocked(peer?.userId);
  const chat = useChat();
  const hasScheduled = useServerList(scheduledOf(chat), ({ length }) => length > 0);
  const draftKey = draftKeyOf(room.roomId, rootSeq);
  const queued = useStore(queuedOf(chat).store).filter(
    (message) => message.draftKey === draftKey && message.state !== "sent",
  );
  return (
    <>
      <Suspense>{hasScheduled && <ScheduledNote {...props} />}</Suspense>
      <Suspense>{queued.length > 0 && <QueuedList messages={queued} />}</Suspense>
      <Suspense>
        {room.role === null ? (
          <JoinBar room={room} rootSeq={rootSeq} />
        ) : peer && isBlocked ? (
          <BlockedNote userId={peer.userId} />
        ) : archived || (rootSeq === undefined && !mayPost(room)) ? (
          <ReadOnlyNote archived={!!archived} />
        ) : (
          <Composer {...props} />
        )}
      </Suspense>
    </>
  );
}
