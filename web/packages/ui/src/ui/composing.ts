/** The key code of every key press that an IME handles. */
const PROCESSED_BY_IME = 229;

/**
 * Whether a key press is part of an IME composition, where Escape cancels a conversion and Enter
 * commits it. Safari ends the composition first and then fires the keydown with the IME key code.
 */
export function isComposing(press: Pick<KeyboardEvent, "isComposing" | "keyCode">): boolean {
  return press.isComposing || press.keyCode === PROCESSED_BY_IME;
}
