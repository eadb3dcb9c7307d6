import { previousPath } from "../../browser/history";
import {
  type InboxRoute,
  navigate,
  parseRoute,
  previousRoute,
  type RoomRoute,
} from "../../browser/router";
import type { Card } from "./cards";

/** Returns the route of a card's room or thread: at the unread line, or else at its first mention. */
export function contextOf({ room, rootSeq, featured, afterSeq }: Card, at?: number): RoomRoute {
  const seq = at ?? (afterSeq === undefined ? featured.find((seq) => seq !== rootSeq) : undefined);
  return {
    page: "room",
    roomId: room.roomId,
    ...(rootSeq && { panel: "thread", root: rootSeq }),
    ...(seq && { seq }),
  };
}

function currentRoute(): InboxRoute {
  const route = parseRoute(location.pathname);
  return route.page === "inbox" ? route : { page: "inbox" };
}

/** Shows a room or thread in the side panel, which is one step of the history. */
export function openContext(context: RoomRoute): void {
  const route = currentRoute();
  navigate({ ...route, context }, route.context ? "replace" : "push");
}

export function closeContext(): void {
  const route = currentRoute();
  const cameFromHome = previousPath() !== undefined && previousRoute().page === "home";
  navigate(cameFromHome ? { page: "home" } : { ...route, context: undefined }, "up");
}
