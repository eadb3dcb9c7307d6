import { HiddenContext } from "@kodama/ui/browser";
import { type RefObject, useContext, useEffect, useState } from "react";
import { createStore, useStore } from "zustand";
import { useChat } from "../../../chat/context";
import { leaveViewpoint, pauseOf, resumeReading } from "../../../chat/store/viewpoints";

/** A conversation that is on screen for less than this has only flashed by. */
const DWELL_MS = 500;

interface ListState {
  /** Whether the list is shown and has reached its initial position. */
  readonly isOpened: boolean;
  /** If false, there is nothing to wait for, and the end of the wait does not render the list. */
  readonly hasUnread: boolean;
  /** The message to which the list has jumped. Each jump starts a new wait. */
  readonly linkedSeq: number | undefined;
}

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
 */
export function useMayRead(
  key: string,
  list: RefObject<HTMLElement | null>,
  { isOpened, hasUnread, linkedSeq }: ListState,
): boolean {
  const chat = useChat();
  const isHidden = useContext(HiddenContext);
  const isPaused = useStore(pauseOf(chat), (pause) => pause?.key === key);
  const [hasStayed] = useState(() => createStore(() => false));
  const isWaiting = useStore(hasStayed, (stayed) => hasUnread && !stayed);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see `linkedSeq`
  useEffect(() => {
    if (!isOpened) {
      return;
    }
    const timer = setTimeout(() => hasStayed.setState(true), DWELL_MS);
    const onInput = (event: Event) => {
      if (!isShortcut(event)) {
        hasStayed.setState(true);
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
      hasStayed.setState(false);
      for (const type of types) {
        root?.removeEventListener(type, onInput);
      }
    };
  }, [chat, list, hasStayed, isOpened, linkedSeq]);
  useEffect(() => (isHidden ? undefined : () => leaveViewpoint(chat, key)), [chat, key, isHidden]);
  return isOpened && !isWaiting && !isPaused;
}
