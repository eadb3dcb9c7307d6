import { NotePane, ThreadPane } from "@kodama/chat/conversation";
import type { Room } from "@kodama/client";
import { cx, Loading, lazyComponent } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Suspense } from "react";
import { navigate } from "../browser/router";
import { ExpandPanelButton, useIsPanelExpanded } from "./panelExpansion";
import { useFocusReturn } from "./useRouteFocus";

const RoomDetails = lazyComponent(() => import("../features/rooms/details/RoomDetails"));

export const PANEL_TITLES = {
  about: "room.details",
  thread: "thread.title",
  note: "note.label",
} as const;

function closePanel({ roomId }: Room): void {
  navigate({ page: "room", roomId }, "up");
}

/**
 * The side panel with the room details, a thread or a note. It covers the conversation on phones, and while
 * it is expanded.
 */
export function SidePanel({
  room,
  route,
}: {
  readonly room: Room;
  readonly route: Extract<Route, { page: "room" }>;
}) {
  const t = useT();
  useFocusReturn();
  const isExpanded = useIsPanelExpanded(route.panel);
  return (
    <aside
      data-part="panel"
      {...(isExpanded && { "data-expanded": "", role: "main", tabIndex: -1 })}
      aria-label={t(PANEL_TITLES[route.panel ?? "about"])}
      className={cx(
        "sheet absolute inset-0 z-30 flex flex-col outline-none [--around:var(--paper)]",
        !isExpanded && "md:static md:z-auto md:w-88 md:shrink-0 wide:w-[clamp(24rem,30vw,42rem)]",
      )}
    >
      <Suspense fallback={<Loading onClose={() => closePanel(room)} />}>
        {route.panel === "note" ? (
          <NotePane
            room={room}
            seq={route.note}
            actionsSlot={<ExpandPanelButton panel="note" />}
            onClose={() => closePanel(room)}
          />
        ) : route.root === undefined ? (
          <RoomDetails room={room} onClose={() => closePanel(room)} />
        ) : (
          <ThreadPane
            key={route.root}
            room={room}
            rootSeq={route.root}
            seq={route.seq}
            actionsSlot={<ExpandPanelButton panel="thread" />}
            onClose={() => closePanel(room)}
          />
        )}
      </Suspense>
    </aside>
  );
}
