import { useSyncExternalStore } from "react";
import { BASE } from "./base";
import { goTo, goUp, onLocationChange, previousPath } from "./history";

/** The side panel of a conversation. On phones it replaces the conversation. */
export type Panel = "about" | "thread";

/** The pages at `/PAGE/CODE`. */
type LinkPage = "invite" | "reset" | "authorize";

export type RoomRoute = Extract<Route, { page: "room" }>;

export interface InboxRoute {
  readonly page: "inbox";
  /** Absent for everything that is unread. */
  readonly filter?: "mentions" | "threads" | "drafts" | undefined;
  /** The room or thread in the side panel. */
  readonly context?: RoomRoute | undefined;
}

/** A location in the app. Each route has a URL that can be reloaded and shared. */
export type Route =
  | { readonly page: "home" }
  | InboxRoute
  | { readonly page: "manage"; readonly section?: string | undefined }
  | {
      readonly page: "room";
      readonly roomId: string;
      readonly panel?: Panel;
      /** The thread's root message, if the panel is a thread. */
      readonly root?: number;
      /** The message to scroll to, within the thread if one is open. */
      readonly seq?: number;
    }
  | { readonly page: LinkPage | "company"; readonly code: string }
  | { readonly page: (typeof PAGES)[number] };

const PAGES = [
  "search",
  "later",
  "people",
  "start",
  "settings",
  "share",
  "register",
  "forgotten",
  "qr",
] as const;

const SEQ = "([1-9]\\d{0,14})";
const ROOM = new RegExp(`^/r/([^/]+)(?:/(?:(about)|thread/${SEQ}(?:/${SEQ})?|${SEQ}))?/?$`);

const INBOX = /^\/(inbox|foryou)(?:\/(mentions|threads|drafts))?(\/.*)?$/;

export function parseRoute(address: string): Route {
  const path = address.startsWith(`${BASE}/`) ? address.slice(BASE.length) : address;
  const [, inbox, filter, rest = ""] = INBOX.exec(path) ?? [];
  if (inbox) {
    const context = parseRoute(BASE + rest);
    return {
      page: "inbox",
      filter: inbox === "foryou" ? "mentions" : (filter as InboxRoute["filter"]),
      context: context.page === "room" ? context : undefined,
    };
  }
  const [, id, about, root, reply, seq] = ROOM.exec(path) ?? [];
  if (id) {
    try {
      const room = { page: "room", roomId: decodeURIComponent(id) } as const;
      const requested = reply ?? seq;
      return {
        ...room,
        ...(about && { panel: "about" }),
        ...(root && { panel: "thread", root: Number(root) }),
        ...(requested && { seq: Number(requested) }),
      };
    } catch {
      return { page: "home" }; // A malformed escape.
    }
  }
  const [, link, code] = /^\/(invite|reset|authorize)\/([\w-]+)\/?$/.exec(path) ?? [];
  if (code) {
    return { page: link as LinkPage, code };
  }
  const [, members] = /^\/sign-in\/([a-z0-9]+)\/?$/.exec(path) ?? [];
  if (members) {
    return { page: "company", code: members };
  }
  const [, area, section] = /^\/(manage|ops)(?:\/([\w-]+))?\/?$/.exec(path) ?? [];
  if (area) {
    return { page: "manage", section: area === "ops" ? "operations" : section };
  }
  const page = PAGES.find((item) => path.replace(/\/+$/, "") === `/${item}`);
  return { page: page ?? "home" };
}

export function pathOf(route: Route): string {
  return BASE + locationOf(route);
}

function locationOf(route: Route): string {
  switch (route.page) {
    case "home":
      return "/";
    case "inbox":
      return `/inbox${route.filter ? `/${route.filter}` : ""}${route.context ? locationOf(route.context) : ""}`;
    case "room": {
      const path = `/r/${encodeURIComponent(route.roomId)}`;
      const { panel, root, seq } = route;
      return [path, panel, root, seq].filter((part) => part !== undefined).join("/");
    }
    case "invite":
    case "reset":
    case "authorize":
      return `/${route.page}/${route.code}`;
    case "manage":
      return route.section ? `/manage/${route.section}` : "/manage";
    case "company":
      return `/sign-in/${route.code}`;
    default:
      return `/${route.page}`;
  }
}

/** The window event for a navigation to the current address, such as a second click on a pin. */
export const REVISIT_EVENT = "revisit";

let intercept: ((route: Route) => boolean) | undefined;

/** Lets the open page handle navigations itself, by returning true. Returns a function that ends this. */
export function interceptNavigation(handler: (route: Route) => boolean): () => void {
  intercept = handler;
  return () => {
    intercept = undefined;
  };
}

/** Whether the current address shows the inbox. On phones, the home page is the room list. */
export function isAtInbox(): boolean {
  const { page } = parseRoute(location.pathname);
  return page === "inbox" || (page === "home" && matchMedia("(width >= 44rem)").matches);
}

/**
 * Navigates to a route. Use `up` for a parent page, such as from a room to the list: it goes back
 * if the user came from there, so that the browser's Back button does not return to the child page.
 */
export function navigate(route: Route, how: "push" | "replace" | "up" = "push"): void {
  if (intercept?.(route)) {
    return;
  }
  if (pathOf(route) === location.pathname) {
    dispatchEvent(new Event(REVISIT_EVENT));
  }
  if (how === "up") {
    goUp(pathOf(route));
  } else {
    goTo(pathOf(route), how);
  }
}

/** Opens posted links to this server's rooms and messages in the current tab. */
export function handleInternalLink(event: {
  readonly target: EventTarget;
  readonly nativeEvent: MouseEvent;
  preventDefault(): void;
}): void {
  const { ctrlKey, metaKey, shiftKey, altKey, defaultPrevented } = event.nativeEvent;
  const link = (event.target as Element).closest<HTMLAnchorElement>("a[target=_blank]");
  const isPlain = !(ctrlKey || metaKey || shiftKey || altKey || defaultPrevented);
  const route = link?.origin === location.origin ? parseRoute(link.pathname) : null;
  if (isPlain && route?.page === "room") {
    event.preventDefault();
    navigate(route);
  }
}

/** Returns the previous route within the app. Survives a reload. */
export function previousRoute(): Route {
  return parseRoute(previousPath() ?? "/");
}

export function useRoute(): Route {
  const path = useSyncExternalStore(onLocationChange, () => location.pathname);
  return parseRoute(path);
}
