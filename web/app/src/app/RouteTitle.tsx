import { nameOfRoom, useChatState } from "@kodama/chat";
import type { Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { usePageTitle } from "../browser/title";
import { PANEL_TITLES } from "./SidePanel";

/** Sets the document title of the routes that do not render a `Page`, which sets its own. */
export function RouteTitle({ route }: { readonly route: Route }) {
  const t = useT();
  const roomName = useChatState((state) => {
    const room = route.page === "room" ? state.rooms.get(route.roomId) : undefined;
    return room && `${room.roomType === "channel" ? "#" : ""}${nameOfRoom(room, state, t)}`;
  });
  const titles: Partial<Record<Route["page"], string | undefined>> = {
    room:
      roomName && route.page === "room" && route.panel
        ? `${t(PANEL_TITLES[route.panel])} · ${roomName}`
        : roomName,
    inbox: t("inbox.title"),
    search: t("search.title"),
  };
  usePageTitle(titles[route.page]);
  return null;
}
