/**
 * Client-side copies of the server's rules for names and passwords. Lengths are in code points.
 */

const USERNAME = /^[\p{L}\p{N}][\p{L}\p{N}\p{Mn}\p{Mc}._-]{0,63}$/u;
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there
const CONTROL = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/;
/**
 * Matches the server's check for visible text. Joiners and variation selectors alone are invisible.
 */
const VISIBLE = /[^\p{White_Space}\p{Default_Ignorable_Code_Point}\p{Cc}\u2800\u{1D159}]/u;

export function isUsername(text: string): boolean {
  return USERNAME.test(text.normalize("NFKC"));
}

export function isPassword(text: string, minLength = 8): boolean {
  return hasLength(text, minLength, 256);
}

export function isDisplayName(text: string): boolean {
  return isName(text, 64);
}

/** Validates the phonetic reading of a name: kana, Latin letters, or empty. */
export function isReading(text: string): boolean {
  return text.trim() === "" || (isName(text, 64) && !/\p{Ideographic}/u.test(text));
}

/** The maximum length of a room name. */
export const MAX_ROOM_NAME = 100;

export function isRoomName(text: string): boolean {
  return isName(text, MAX_ROOM_NAME);
}

function isName(text: string, max: number): boolean {
  const name = text.trim();
  return hasLength(name, 1, max) && !CONTROL.test(name) && VISIBLE.test(name);
}

function hasLength(text: string, min: number, max: number): boolean {
  const length = [...text].length;
  return length >= min && length <= max;
}

export function isEmailAddress(text: string): boolean {
  return text.length <= 254 && /^[^\s@<>,;"]+@[^\s@<>,;"]+$/.test(text);
}
