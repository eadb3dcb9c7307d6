import { createContext, useContext, useSyncExternalStore } from "react";
import { pathOf, type Route } from "./routes";

/** Where the user was reading. It is stored in the history entry, so that Back returns there. */
export interface ReadingPosition {
  /** A room ID, or the name of another list. */
  readonly list: string;
  /** The first visible item. */
  readonly key: string;
  /** The distance in pixels from the top of the list to that item. */
  readonly top: number;
  /** Whether the list was at the end at which new items arrive. */
  readonly isAtNewest: boolean;
}

/** Navigation for components that must also work in a page whose URL and history they do not own. */
export interface Navigation {
  /** `up` goes to a parent page, and goes back if the user came from there. */
  navigate(route: Route, how?: "push" | "replace" | "up"): void;
  pathOf(route: Route): string;
  currentRoute(): Route;
  previousRoute(): Route;
  /** Subscribes to changes of the current route. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
  /** Subscribes to navigations to the current route. Returns a function that unsubscribes. */
  onRevisit(listener: () => void): () => void;
  /** Lets the browser's Back button close an overlay. Call the returned function when it has closed. */
  openLayer(close: () => void, mayClose?: () => boolean): () => void;
  /** Returns the reading position that Back or Forward restores in a list. */
  savedPosition(list: string): ReadingPosition | undefined;
  /** Saves a list's reading position until the returned function is called. */
  trackPosition(read: () => ReadingPosition | undefined): () => void;
}

const ignore = () => () => undefined;

/** Stays on one page, and keeps no history. */
export const NO_NAVIGATION: Navigation = {
  navigate: () => undefined,
  pathOf,
  currentRoute: () => ({ page: "home" }),
  previousRoute: () => ({ page: "home" }),
  onChange: ignore,
  onRevisit: ignore,
  openLayer: ignore,
  savedPosition: () => undefined,
  trackPosition: ignore,
};

/** Provide a value that never changes. */
export const NavigationContext = createContext(NO_NAVIGATION);

export function useNavigation(): Navigation {
  return useContext(NavigationContext);
}

/** Selects a primitive value from the current route, and renders again when it changes. */
export function useRouteValue<T extends string | number | boolean | undefined>(
  select: (route: Route) => T,
): T {
  const { onChange, currentRoute } = useNavigation();
  return useSyncExternalStore(onChange, () => select(currentRoute()));
}
