import { useSyncExternalStore } from "react";

const listeners = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;
let today = new Date();

/** Returns the same object until the date changes. */
function get(): Date {
  const now = new Date();
  if (now.toDateString() !== today.toDateString()) {
    today = now;
  }
  return today;
}

function check(): void {
  const now = new Date();
  const midnight = new Date(now.getFullYear(), now.getMonth(), now.getDate() + 1);
  clearTimeout(timer);
  timer = setTimeout(check, midnight.getTime() - now.getTime());
  for (const listener of listeners) {
    listener();
  }
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  if (listeners.size === 1) {
    check();
    // Timers are suspended while the machine sleeps past midnight.
    document.addEventListener("visibilitychange", check);
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) {
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", check);
    }
  };
}

/** Returns the reference time for "today" and "yesterday" labels. It changes at midnight. */
export function useToday(): Date {
  return useSyncExternalStore(subscribe, get);
}
