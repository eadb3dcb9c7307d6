import type { ReadingPosition } from "@kodama/ui/browser";
import { onBeforePush } from "./history";

/** Safari allows 100 history updates in 30 seconds. */
const SAVE_DELAY_MS = 500;

function store(position: ReadingPosition | undefined): void {
  history.replaceState({ ...history.state, position }, "");
}

// A reload opens the page as its address does.
if (globalThis.history?.state?.position) {
  store(undefined);
}

/** Returns the position of a list in the current history entry. */
export function savedPosition(list: string): ReadingPosition | undefined {
  const position: ReadingPosition | undefined = history.state?.position;
  return position?.list === list ? position : undefined;
}

/**
 * Saves a position before each navigation. Back and Forward give no such notice, so it is also saved
 * after scrolling. Returns a function that stops this.
 */
export function trackPosition(read: () => ReadingPosition | undefined): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = () => store(read());
  const saveSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(save, SAVE_DELAY_MS);
  };
  const unsubscribe = onBeforePush(save);
  addEventListener("scroll", saveSoon, true);
  return () => {
    clearTimeout(timer);
    unsubscribe();
    removeEventListener("scroll", saveSoon, true);
  };
}
