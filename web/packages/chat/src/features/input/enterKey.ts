import { isComposing } from "@kodama/ui";
import { useMediaQuery, usePreferences } from "@kodama/ui/browser";

/** The relevant fields of a keydown event in the composer. */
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

/**
 * Longer than the gap between two events of one key press, and shorter than the gap between two
 * presses.
 */
const SAME_PRESS_MS = 30;

/**
 * Whether a key press is meant for the app rather than the IME. Chrome and Firefox fire an IME
 * keydown with `isComposing` set. Safari ends the composition first and then fires the keydown with
 * key code 229. If even that is missing, the keydown has almost the same timestamp as the end of
 * the composition.
 */
export function isNonImePress(press: KeyPress, compositionEndedAt: number): boolean {
  return !isComposing(press) && press.timeStamp - compositionEndedAt > SAME_PRESS_MS;
}

/**
 * Whether the last keydown before the end of a composition is the press that ended it. The next keydown
 * is then for the app, whatever its timestamp: Korean and Vietnamese IMEs commit the text and pass the
 * key on, and Fcitx passes a key on with the timestamp of an earlier press. Browsers that name an IME's
 * key `Process` always report it first.
 */
export function hasEndedComposition(press: KeyboardEvent | undefined): boolean {
  return press !== undefined && (press.key === "Process" || press.code.endsWith("Enter"));
}

/**
 * Whether a key press sends the message: Ctrl+Enter and ⌘+Enter always do, and plain Enter does if
 * the user prefers it. Otherwise Enter inserts a line break, as on phone keyboards, which have no
 * Shift+Enter.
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
