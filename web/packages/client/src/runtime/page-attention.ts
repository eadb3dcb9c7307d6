import type { Readable } from "./types.js";

export interface PageAttentionOptions {
  /** The time without input after which the user counts as away. Default: 3 minutes. */
  readonly idleMs?: number;
  /** Whether the window must have the focus, which a frame rarely has. Default: true. */
  readonly needsFocus?: boolean;
}

/** Assistive technology may send only `click` or `input`. Scripts also cause `scroll`, so it is omitted. */
const INPUT_EVENTS = ["pointerdown", "pointermove", "keydown", "wheel", "click", "input"];

/**
 * Tracks whether the user is working in this page: it is visible and focused, and had recent input.
 * This call, and showing or focusing the page, count as input. Call it once per page, and pass `get`
 * as `ClientOptions.isShown`.
 */
export function pageAttention({
  idleMs = 180_000,
  needsFocus = true,
}: PageAttentionOptions = {}): Readable<boolean> {
  const listeners = new Set<() => void>();
  let inputAt = Date.now();
  let pointer = "";
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Timers stop while the computer sleeps, so the clock decides.
  const remainingMs = () => inputAt + idleMs - Date.now();

  function update(): void {
    clearTimeout(timer);
    if (listeners.size > 0 && remainingMs() > 0) {
      timer = setTimeout(update, remainingMs());
    }
    for (const listener of listeners) {
      listener();
    }
  }

  function onInput(event: Event): void {
    if (event.type === "pointermove") {
      // Browsers also report a move when new content appears under a resting pointer.
      const { screenX, screenY } = event as PointerEvent;
      const previous = pointer;
      pointer = `${screenX} ${screenY}`;
      if (pointer === previous) {
        return;
      }
    }
    const wasIdle = remainingMs() <= 0;
    inputAt = Date.now();
    if (wasIdle || !INPUT_EVENTS.includes(event.type)) {
      update();
    }
  }

  for (const type of INPUT_EVENTS) {
    globalThis.addEventListener?.(type, onInput, { capture: true, passive: true });
  }
  globalThis.addEventListener?.("focus", onInput);
  globalThis.addEventListener?.("blur", update);
  globalThis.document?.addEventListener("visibilitychange", onInput);
  return {
    get: () =>
      globalThis.document?.visibilityState === "visible" &&
      (!needsFocus || document.hasFocus()) &&
      remainingMs() > 0,
    subscribe: (listener) => {
      if (listeners.size === 0) {
        timer = setTimeout(update, Math.max(0, remainingMs()));
      }
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
        if (listeners.size === 0) {
          clearTimeout(timer);
        }
      };
    },
  };
}
