import { declared } from "./cleanHtml";

const ROMAN_ONES = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];
const ROMAN_TENS = ["", "x", "xx", "xxx", "xl", "l", "lx", "lxx", "lxxx", "xc"];
const TYPES: Record<string, string> = {
  a: "lower-alpha",
  A: "upper-alpha",
  i: "lower-roman",
  I: "upper-roman",
};

/** Returns the label of each item of a list as the user saw it, because the text may refer to it. */
export function labelsOf(list: HTMLElement): ReadonlyMap<Element, string> {
  const items = [...list.children].filter((child) => child.matches("li"));
  const step = list.hasAttribute("reversed") ? -1 : 1;
  let number = (numberIn(list, "start") ?? (step < 0 ? items.length : 1)) - step;
  return new Map(
    items.map((item) => {
      number = numberIn(item, "value") ?? number + step;
      const style =
        declared(item, "list-style-type") ||
        declared(list, "list-style-type") ||
        (TYPES[item.getAttribute("type") ?? list.getAttribute("type") ?? ""] ?? "");
      const label = /alpha|latin/.test(style)
        ? letters(number)
        : style.includes("roman")
          ? roman(number)
          : String(number);
      const cased = style.startsWith("upper") ? label.toUpperCase() : label;
      return [item, list.matches("ol") ? `${cased}.` : "-"];
    }),
  );
}

/** Word's bullets are single characters of symbol fonts, such as "o" and "§". */
export function wordLabel(marker: string): string {
  return /^[^\p{N}\p{Lo}]?$/u.test(marker) ? "-" : marker;
}

/** Returns the Markdown of an item's checkbox, or "". */
export function checkboxOf(item: Element): string {
  const box = item.querySelector("input[type=checkbox]");
  const state =
    box?.closest("li") === item
      ? String(box.hasAttribute("checked"))
      : item.getAttribute("aria-checked");
  return state === null ? "" : state === "true" ? "[x] " : "[ ] ";
}

function numberIn(element: Element, attribute: string): number | undefined {
  const value = element.getAttribute(attribute) ?? "";
  return /^\d{1,8}$/.test(value) ? Number(value) : undefined;
}

function letters(number: number): string {
  const last = String.fromCharCode(97 + ((number - 1) % 26));
  return number < 1 ? "" : letters(Math.floor((number - 1) / 26)) + last;
}

function roman(number: number): string {
  const tens = ROMAN_TENS[Math.floor(number / 10)];
  return tens === undefined ? String(number) : tens + ROMAN_ONES[number % 10];
}
