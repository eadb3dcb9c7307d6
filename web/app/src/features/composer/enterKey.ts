import { useMediaQuery } from "../../browser/page";
import { usePreferences } from "../../browser/preferences";
import { isComposing } from "../../ui/composing";

/** What is known of a key press in the composer. */
export interface KeyPress {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly isComposing: boolean;
  readonly keyCode: number;
  /** In milliseconds, on the clock of `compositionEndedAt`. */
  readonly timeStamp: number;
}

/** Longer than the two events of one press are apart, shorter than two presses. */
const SAME_PRESS_MS = 30;

/**
 * Whether a key press is one of this person's: not one that commits or leads through what an input
 * method is composing. Chrome and Firefox tell that press while `isComposing`. Safari ends the
 * composition first and tells the press after it, no longer composing but with key code 229; where
 * even that is missing, the press comes in the same moment as the end of the composition.
 */
export function isNonImePress(press: KeyPress, compositionEndedAt: number): boolean {
  return !isComposing(press) && press.timeStamp - compositionEndedAt > SAME_PRESS_MS;
}

/**
 * Whether a press sends the message: Enter with Ctrl or ⌘ always, and Enter alone where that is wanted.
 * Otherwise it breaks the line, as it does on keyboards of phones, which have no Shift+Enter.
 */
export function shouldSend(
  press: KeyPress,
  compositionEndedAt: number,
  enterSends: boolean,
): boolean {
  return (
    press.key === "Enter" &&
    isNonImePress(press, compositionEndedAt) &&
    (press.ctrlKey || press.metaKey || (enterSends && !press.shiftKey))
  );
}

/** Whether Enter alone sends. It never does on a touch screen. */
export function useEnterSends(): boolean {
  const isTouch = useMediaQuery("(pointer: coarse)");
  return usePreferences((preferences) => preferences.enterSends) && !isTouch;
}
