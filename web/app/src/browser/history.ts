/** The state stored with a browser history entry. */
interface HistoryState {
  /** The previous path. */
  readonly from?: string;
  /** The number of open overlays. */
  readonly layers?: number;
}

const listeners = new Set<() => void>();
const beforePush = new Set<() => void>();
/** The open overlays, topmost last. */
const layers: { close(): void; mayClose(): boolean }[] = [];
/** Callbacks to run once a requested back navigation has completed. */
let afterBack: (() => void)[] | null = null;

/** The forms with unsaved changes. Each has the path of its page, and asks before it is left. */
const guards = new Set<{ readonly path: string; ask(leave: () => void): void }>();

/**
 * Stops navigations away from the current page, including Back and Forward. `ask` receives a
 * function that continues the navigation. Returns a function that removes the guard.
 */
export function guardPage(ask: (leave: () => void) => void): () => void {
  const guard = { path: currentAddress(), ask };
  guards.add(guard);
  return () => void guards.delete(guard);
}

/** Returns the guard that has stopped a navigation, if any. One answer applies to all forms. */
function stopAtGuard(path: string, resume: () => void) {
  const guard = [...guards].find((other) => other.path !== path);
  guard?.ask(() => {
    guards.clear();
    resume();
  });
  return guard;
}

/** Returns the path, with the fragment if that holds parameters and not the ID of an element. */
export function currentAddress(): string {
  return location.pathname + (location.hash.includes("=") ? location.hash : "");
}

function currentState(): HistoryState {
  return (history.state as HistoryState | null) ?? {};
}

function depth(): number {
  return currentState().layers ?? 0;
}

/** Goes back by a number of entries, then runs a callback. */
function goBack(steps: number, then: () => void = () => undefined): void {
  afterBack = [...(afterBack ?? []), then];
  if (afterBack.length === 1) {
    history.go(-steps);
  }
}

function onPopState(): void {
  const path = currentAddress();
  const guard = stopAtGuard(path, () => goUp(path));
  if (guard) {
    // The browser has already moved, so the page gets a new entry after the destination.
    history.pushState({ from: path } satisfies HistoryState, "", guard.path);
  }
  const waiting = afterBack;
  afterBack = null;
  if (waiting === null) {
    while (layers.length > depth() && layers.at(-1)?.mayClose()) {
      layers.pop()?.close();
    }
  }
  for (const act of waiting ?? []) {
    act();
  }
  syncHistory();
  for (const listener of listeners) {
    listener();
  }
}

/** Keeps one history entry per open overlay, so that a closed overlay leaves none behind. */
function syncHistory(): void {
  if (afterBack !== null) {
    return;
  }
  if (depth() > layers.length) {
    goBack(depth() - layers.length);
  }
  while (afterBack === null && depth() < layers.length) {
    history.pushState({ ...currentState(), layers: depth() + 1 } satisfies HistoryState, "");
  }
}

globalThis.addEventListener?.("popstate", onPopState);

/** Subscribes to location changes, including back and forward navigation. */
export function onLocationChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

/** Calls back before a navigation adds a history entry, while the old one can still be updated. */
export function onBeforePush(listener: () => void): () => void {
  beforePush.add(listener);
  return () => void beforePush.delete(listener);
}

/**
 * Registers an overlay such as a dialog as one history entry, so that Back calls `close` instead of
 * navigating. Call the returned function when the overlay has closed. Back does nothing if
 * `mayClose` returns false.
 */
export function openLayer(close: () => void, mayClose = () => true): () => void {
  const layer = { close, mayClose };
  layers.push(layer);
  syncHistory();
  return () => {
    const at = layers.indexOf(layer);
    if (at >= 0) {
      layers.splice(at, 1);
      // Deferred, so that an overlay that replaces this one reuses its entry.
      setTimeout(syncHistory);
    }
  };
}

/** Closes all overlays, then runs a callback. */
function closeLayersThen(act: () => void): void {
  if (afterBack === null && depth() === 0) {
    act();
    return;
  }
  const closing = layers.splice(0).reverse();
  goBack(depth(), () => {
    for (const { close } of closing) {
      close();
    }
    closeLayersThen(act);
  });
}

/** Navigates to a path and closes all overlays. */
export function goTo(path: string, how: "push" | "replace"): void {
  if (stopAtGuard(path, () => goTo(path, how))) {
    return;
  }
  closeLayersThen(() => {
    if (path === currentAddress()) {
      return;
    }
    if (how === "push") {
      for (const listener of beforePush) {
        listener();
      }
      history.pushState({ from: currentAddress() } satisfies HistoryState, "", path);
    } else {
      // The replacement inherits the previous path.
      const { from } = currentState();
      history.replaceState(from === undefined ? null : ({ from } satisfies HistoryState), "", path);
    }
    for (const listener of listeners) {
      listener();
    }
  });
}

/** Navigates to a parent page, by going back if the user came from there. */
export function goUp(path: string): void {
  if (stopAtGuard(path, () => goUp(path))) {
    return;
  }
  closeLayersThen(() => {
    if (currentState().from === path) {
      history.back();
    } else {
      goTo(path, "replace");
    }
  });
}

/** Returns the previous path within the app, if any. Survives a reload. */
export function previousPath(): string | undefined {
  return currentState().from;
}
