// Tracks whether the user navigates with the keyboard. Only then are single letters commands. Focus
// alone does not show this, because a click or a link also focuses a message.

/** The controls that use typed characters themselves. */
export const FIELDS =
  "input:not([type=checkbox], [type=radio]), textarea, select, [role=textbox], [role=combobox]";
export const OVERLAYS = "[role=dialog], [role=alertdialog], [role=menu], [role=listbox]";

/** The longest pause between two characters of a sentence. */
const TYPING_PAUSE_MS = 1_000;

let navigating = false;
let clicked: Element | undefined;
/** The last two key presses since a click. */
let last: KeyboardEvent | undefined;
let previous: KeyboardEvent | undefined;

/** Whether a key has moved the focus since the last click, and not into a field. */
export function isNavigating(): boolean {
  return navigating;
}

/** Call this when a list's own key, such as J, moves the focus. */
export function startNavigating(): void {
  navigating = true;
}

/** Returns the element that the user last clicked or touched. */
export function lastClicked(): Element | undefined {
  return clicked;
}

/** Whether the current key press closely follows a character that was no command. */
export function continuesTyping({ timeStamp }: KeyboardEvent): boolean {
  return (
    previous?.key.length === 1 &&
    !previous.defaultPrevented &&
    timeStamp - previous.timeStamp < TYPING_PAUSE_MS
  );
}

export function isWithin({ target }: Event, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

function movesFocus(press: KeyboardEvent): boolean {
  return (
    /^(?:Tab|F6|Escape|ArrowUp|ArrowDown)$/.test(press.key) &&
    !(press.altKey || press.ctrlKey || press.metaKey || isWithin(press, OVERLAYS))
  );
}

function onPointerDown({ target }: Event): void {
  navigating = false;
  last = undefined;
  clicked = target instanceof Element ? target : undefined;
}

function onKeyDown(press: KeyboardEvent): void {
  if (press.key !== "Shift") {
    previous = last;
    last = press;
  }
}

function onFocus(event: Event): void {
  if (!isWithin(event, OVERLAYS)) {
    navigating =
      !isWithin(event, FIELDS) && (navigating || (last !== undefined && movesFocus(last)));
  }
}

globalThis.addEventListener?.("pointerdown", onPointerDown, true);
globalThis.addEventListener?.("keydown", onKeyDown, true);
globalThis.addEventListener?.("focusin", onFocus, true);
