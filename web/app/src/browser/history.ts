/** What the browser keeps with a place in its history. */
interface HistoryState {
  /** The path that was left for this one. */
  readonly from?: string;
  /** How many layers lie over the page. */
  readonly layers?: number;
}

const listeners = new Set<() => void>();
/** What lies over the page, the uppermost last: how each is closed. */
const layers: (() => void)[] = [];
/** What to do once a step back, which was asked for, has happened. */
let afterBack: (() => void)[] | null = null;

function currentState(): HistoryState {
  return (history.state as HistoryState | null) ?? {};
}

function depth(): number {
  return currentState().layers ?? 0;
}

/** Goes back that many steps, and then does something. */
function goBack(steps: number, then: () => void = () => undefined): void {
  afterBack = [...(afterBack ?? []), then];
  if (afterBack.length === 1) {
    history.go(-steps);
  }
}

function onPopState(): void {
  const waiting = afterBack;
  afterBack = null;
  if (waiting === null) {
    while (layers.length > depth()) {
      layers.pop()?.();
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

/** As many steps of history as there are layers: one that is gone leaves none behind. */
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

/** Tells of each new place, also when the person goes back or forth. */
export function onLocationChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

/**
 * Something lies over the page from now on, as a dialog does. It is one step of history: the browser's
 * Back calls `close` and leads nowhere else. The answer ends that; call it when the layer is gone.
 */
export function openLayer(close: () => void): () => void {
  layers.push(close);
  syncHistory();
  return () => {
    const at = layers.lastIndexOf(close);
    if (at >= 0) {
      layers.splice(at, 1);
      // One that opens in its place takes over its step.
      setTimeout(syncHistory);
    }
  };
}

/** Closes what lies over the page, and then does something. */
function closeLayersThen(act: () => void): void {
  if (afterBack === null && depth() === 0) {
    act();
    return;
  }
  const closing = layers.splice(0).reverse();
  goBack(depth(), () => {
    for (const close of closing) {
      close();
    }
    closeLayersThen(act);
  });
}

/** Goes to another path; what lies over the page is closed by that. */
export function goTo(path: string, how: "push" | "replace"): void {
  closeLayersThen(() => {
    if (path === location.pathname) {
      return;
    }
    if (how === "push") {
      history.pushState({ from: location.pathname } satisfies HistoryState, "", path);
    } else {
      // Whoever led to the one before has led to this one.
      const { from } = currentState();
      history.replaceState(from === undefined ? null : ({ from } satisfies HistoryState), "", path);
    }
    for (const listener of listeners) {
      listener();
    }
  });
}

/** Leaves for what lies above: one step back if the person came from there. */
export function goUp(path: string): void {
  closeLayersThen(() => {
    if (currentState().from === path) {
      history.back();
    } else {
      goTo(path, "replace");
    }
  });
}

/** The path that the person was at before this one, as far as it was in here; a reload keeps that. */
export function previousPath(): string | undefined {
  return currentState().from;
}
