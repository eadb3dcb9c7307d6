import { HiddenContext } from "@kodama/ui/browser";
import { type RefObject, use, useEffect, useState } from "react";
import { useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { leaveViewpoint, pauseOf, resumeReading } from "../../../chat/store/viewpoints";

/** A conversation that is on screen for less than this has only flashed by. */
const DWELL_MS = 500;

/** A key with a modifier can be a shortcut that leaves the conversation. */
function isShortcut(event: Event): boolean {
  return (
    event instanceof KeyboardEvent &&
    (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey)
  );
}

/**
 * Whether a list may report its messages as read: it has been on screen for a moment, or the user has
 * scrolled, clicked or typed in its conversation. After an Undo, only such input counts.
 *
 * @param key see `conversationKey`
 * @param linkedSeq the message to which the list has jumped. Each jump starts a new wait.
 */
export function useMayRead(
  key: string,
  list: RefObject<HTMLElement | null>,
  isOpened: boolean,
  linkedSeq: number | undefined,
): boolean {
  const chat = useChat();
  const isHidden = use(HiddenContext);
  const isPaused = useStore(pauseOf(chat), (pause) => pause?.key === key);
  const [hasStayed, setStayed] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see `linkedSeq`
  useEffect(() => {
    if (!isOpened) {
      return;
    }
    const timer = setTimeout(setStayed, DWELL_MS, true);
    const onInput = (event: Event) => {
      if (!isShortcut(event)) {
        setStayed(true);
        resumeReading(chat);
      }
    };
    const types = ["wheel", "pointerdown", "keydown", "input"];
    const root = list.current?.closest("[data-conversation], [data-part=panel]");
    for (const type of types) {
      root?.addEventListener(type, onInput, { passive: true });
    }
    return () => {
      clearTimeout(timer);
      setStayed(false);
      for (const type of types) {
        root?.removeEventListener(type, onInput);
      }
    };
  }, [chat, list, isOpened, linkedSeq]);
  useEffect(() => (isHidden ? undefined : () => leaveViewpoint(chat, key)), [chat, key, isHidden]);
  return isOpened && hasStayed && !isPaused;
}
