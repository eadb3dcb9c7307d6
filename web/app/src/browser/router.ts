import { type Navigation, parseRoute, pathOf, type Route } from "@kodama/ui/browser";
import { useSyncExternalStore } from "react";
import { currentAddress, goTo, goUp, onLocationChange, openLayer, previousPath } from "./history";
import { savedPosition, trackPosition } from "./readingPosition";

/** The window event for a navigation to the current address, such as a second click on a pin. */
const REVISIT_EVENT = "revisit";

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
  if (pathOf(route) === currentAddress()) {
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
  const path = useSyncExternalStore(onLocationChange, currentAddress);
  return parseRoute(path);
}

/** Navigates with the browser's URL and history. */
export const BROWSER_NAVIGATION: Navigation = {
  navigate,
  pathOf,
  currentRoute: () => parseRoute(location.pathname),
  previousRoute,
  onChange: onLocationChange,
  onRevisit: (listener) => {
    addEventListener(REVISIT_EVENT, listener);
    return () => removeEventListener(REVISIT_EVENT, listener);
  },
  openLayer,
  savedPosition,
  trackPosition,
};
