import { useChatState } from "@kodama/chat";
import { MESSAGE_SLOTS, Tools } from "@kodama/chat/conversation";
import { cx } from "@kodama/ui";
import { HiddenContext, whenIdle } from "@kodama/ui/browser";
import { memo, Suspense, useEffect, useState } from "react";
import { dismissNotifications } from "../features/notifications/push";
import { type KeptPanes, keepPane, NO_PANES } from "./keptPanes";
import { Pins } from "./Pins";
import { RoomPage } from "./RoomPage";

export interface RoomPosition {
  readonly roomId: string;
  /** The message to scroll to. By default, a room opens at its first unread message. */
  readonly seq?: number | undefined;
  /** The first message of the thread that is open beside the room. */
  readonly threadSeq?: number | undefined;
}

/**
 * Shows one room, and keeps the most recent ones mounted behind it, so that returning to one mounts
 * no message. Keep this component mounted on other pages too. It fills the rest of a flex row, or
 * takes no space while no room is shown. Its parent must be positioned.
 */
export function RoomPanes({
  shown,
  next,
}: {
  readonly shown: RoomPosition | undefined;
  /** The room that the user is likely to open next. It is mounted hidden when the browser is idle. */
  readonly next?: RoomPosition | undefined;
}) {
  const [panes, setPanes] = useState<KeptPanes>(NO_PANES);
  if (shown && panes.byRecency[0] !== shown.roomId) {
    setPanes(keepPane(panes, shown.roomId));
  }
  const [shownId, nextId] = [shown?.roomId, next?.roomId];
  useEffect(() => {
    const mount = (roomId: string) => setPanes((kept) => keepPane(kept, roomId, shownId));
    return nextId === undefined ? undefined : whenIdle(() => mount(nextId));
  }, [shownId, nextId]);
  return (
    <div
      className={cx(
        "isolate",
        shown ? "relative min-w-0 flex-1" : "pointer-events-none absolute inset-0 -z-10",
      )}
    >
      {panes.mounted.map((roomId) => {
        const position = [shown, next].find((candidate) => candidate?.roomId === roomId);
        return <Pane key={roomId} {...position} roomId={roomId} isHidden={roomId !== shownId} />;
      })}
    </div>
  );
}

const Pane = memo(function Pane({
  isHidden,
  ...position
}: RoomPosition & { readonly isHidden: boolean }) {
  // A disconnect discards hidden panes, so that reconnecting fetches the missed messages of only one room.
  const isDiscarded = useChatState(
    ({ rooms, connection }) =>
      isHidden && !(rooms.get(position.roomId)?.role && connection.status === "online"),
  );
  return (
    !isDiscarded && (
      <div
        aria-hidden={isHidden || undefined}
        data-hidden-pane={isHidden || undefined}
        className={cx(
          "absolute inset-0 flex contain-strict",
          isHidden ? "hidden-pane" : "print:static print:contain-none",
        )}
      >
        <HiddenContext value={isHidden}>
          <Suspense>
            <RoomPage
              {...position}
              onSeen={dismissNotifications}
              messageSlots={MESSAGE_SLOTS}
              Header={Pins}
              Tools={Tools}
            />
          </Suspense>
        </HiddenContext>
      </div>
    )
  );
});
