import {
  host,
  type Navigation,
  NO_NAVIGATION,
  pathOf,
  type RoomRoute,
  type Route,
} from "@kodama/ui/browser";

/**
 * Navigates between the messages and threads of one room, in memory. Other rooms go to `openRoom`.
 * With `inlinesReplies`, a link to a thread leads to its message in the room.
 */
export function roomNavigation(
  roomId: string,
  openRoom: (roomId: string) => void,
  inlinesReplies: boolean,
): Navigation {
  let current: Route = { page: "room", roomId };
  const events = new EventTarget();
  const on = (type: string) => (listener: () => void) => {
    events.addEventListener(type, listener);
    return () => events.removeEventListener(type, listener);
  };
  return {
    ...NO_NAVIGATION,
    navigate(to) {
      if (to.page !== "room") {
        return;
      }
      const route: RoomRoute =
        inlinesReplies && to.root
          ? { page: "room", roomId: to.roomId, seq: to.seq ?? to.root }
          : to;
      if (route.roomId !== roomId) {
        openRoom(route.roomId);
      } else if (pathOf(route) === pathOf(current)) {
        events.dispatchEvent(new Event("revisit"));
      } else {
        current = route;
        events.dispatchEvent(new Event("change"));
      }
    },
    pathOf: (route) => host.origin + pathOf(route),
    currentRoute: () => current,
    onChange: on("change"),
    onRevisit: on("revisit"),
  };
}
