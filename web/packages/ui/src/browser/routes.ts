import { host } from "./host";

/** The side panel of a conversation. On phones it replaces the conversation. */
export type Panel = "about" | "thread" | "note";

/** The pages at `/PAGE/CODE`. */
type LinkPage = "invite" | "reset" | "authorize";

export type RoomRoute = Extract<Route, { page: "room" }>;

export interface InboxRoute {
  readonly page: "inbox";
  /** Absent for everything that is unread. */
  readonly filter?: "mentions" | "threads" | "drafts" | undefined;
  /** The room or thread beside the list. */
  readonly context?: RoomRoute | undefined;
}

export interface LaterRoute {
  readonly page: "later";
  /** Absent for the saved and scheduled messages. */
  readonly filter?: "tasks" | undefined;
  readonly context?: RoomRoute | undefined;
}

export interface SearchRoute {
  readonly page: "search";
  /** The query and its options, URL-encoded. They are the fragment, which browsers do not send. */
  readonly params?: string | undefined;
  readonly context?: RoomRoute | undefined;
}

/** A location in the app. Each route has a URL that can be reloaded and shared. */
export type Route =
  | { readonly page: "home" }
  | InboxRoute
  | SearchRoute
  | {
      readonly page: "manage";
      readonly section?: string | undefined;
      readonly part?: string | undefined;
      /** The setting to focus. */
      readonly setting?: string | undefined;
    }
  | LaterRoute
  | {
      readonly page: "room";
      readonly roomId: string;
      readonly panel?: Panel;
      /** The thread's root message, if the panel is a thread. */
      readonly root?: number;
      /** The note in the panel. Absent for a new one. */
      readonly note?: number;
      /** The message to scroll to, within the thread if one is open. */
      readonly seq?: number;
    }
  /** A direct conversation that may have no room yet. */
  | { readonly page: "direct"; readonly userId: string }
  | { readonly page: LinkPage | "company"; readonly code: string }
  | { readonly page: (typeof PAGES)[number] };

const PAGES = ["people", "start", "settings", "share", "register", "forgotten", "qr"] as const;

const SEQ = "([1-9]\\d{0,14})";
const ROOM = new RegExp(
  `^/r/([^/]+)(?:/(?:(about)|(note)(?:/${SEQ})?|thread/${SEQ}(?:/${SEQ})?|${SEQ}))?/?$`,
);

const LIST =
  /^\/(inbox|foryou|later|search)(?:\/(mentions|threads|drafts|(?<=later\/)tasks))?(\/.*)?$/;

export function parseRoute(address: string): Route {
  const local = address.startsWith(`${host.base}/`) ? address.slice(host.base.length) : address;
  const [path = "", params] = local.split("#");
  const [, list, filter, rest = ""] = LIST.exec(path) ?? [];
  if (list) {
    const inner = parseRoute(host.base + rest);
    const context = inner.page === "room" ? inner : undefined;
    if (list === "search") {
      return { page: "search", params, context };
    }
    if (list === "later") {
      return { page: "later", ...(filter === "tasks" && { filter }), context };
    }
    return {
      page: "inbox",
      filter: list === "foryou" ? "mentions" : (filter as InboxRoute["filter"]),
      context,
    };
  }
  const [, id, about, notePanel, note, root, reply, seq] = ROOM.exec(path) ?? [];
  if (id) {
    try {
      const room = { page: "room", roomId: decodeURIComponent(id) } as const;
      const requested = reply ?? seq;
      return {
        ...room,
        ...(about && { panel: "about" }),
        ...(notePanel && { panel: "note" }),
        ...(note && { note: Number(note) }),
        ...(root && { panel: "thread", root: Number(root) }),
        ...(requested && { seq: Number(requested) }),
      };
    } catch {
      return { page: "home" }; // A malformed escape.
    }
  }
  const [, userId] = /^\/dm\/([1-9]\d{0,18})\/?$/.exec(path) ?? [];
  if (userId) {
    return { page: "direct", userId };
  }
  const [, link, code] = /^\/(invite|reset|authorize)\/([\w-]+)\/?$/.exec(path) ?? [];
  if (code) {
    return { page: link as LinkPage, code };
  }
  const [, members] = /^\/sign-in\/([a-z0-9]+)\/?$/.exec(path) ?? [];
  if (members) {
    return { page: "company", code: members };
  }
  const [, segments] = /^\/manage((?:\/[\w-]+){0,3})\/?$/.exec(path) ?? [];
  if (segments !== undefined) {
    const [, section, part, setting] = segments.split("/");
    return { page: "manage", section, part, setting };
  }
  const page = PAGES.find((item) => path.replace(/\/+$/, "") === `/${item}`);
  return { page: page ?? "home" };
}

/** Returns the room or thread that a page shows beside its list. */
export function contextOf(route: Route): RoomRoute | undefined {
  return "context" in route ? route.context : undefined;
}

export function pathOf(route: Route): string {
  return host.base + locationOf(route);
}

function locationOf(route: Route): string {
  switch (route.page) {
    case "home":
      return "/";
    case "inbox":
    case "later":
      return `/${route.page}${route.filter ? `/${route.filter}` : ""}${route.context ? locationOf(route.context) : ""}`;
    case "search":
      return `/search${route.context ? locationOf(route.context) : ""}${route.params ? `#${route.params}` : ""}`;
    case "room": {
      const path = `/r/${encodeURIComponent(route.roomId)}`;
      const { panel, root, note, seq } = route;
      return [path, panel, root, note, seq].filter((part) => part !== undefined).join("/");
    }
    case "direct":
      return `/dm/${route.userId}`;
    case "invite":
    case "reset":
    case "authorize":
      return `/${route.page}/${route.code}`;
    case "manage":
      return ["/manage", route.section, route.part, route.setting].filter(Boolean).join("/");
    case "company":
      return `/sign-in/${route.code}`;
    default:
      return `/${route.page}`;
  }
}
