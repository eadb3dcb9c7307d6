import { Mark, type MarkType } from "prosemirror-model";
import { safeHref } from "../../../../markdown/links";
import { linkTo } from "../editing/links";
import { marks } from "../schema";
import { declared } from "./cleanHtml";

/** What an element of pasted HTML passes on to its text. */
export interface InlineStyle {
  readonly marks: readonly Mark[];
  readonly keepsSpaces: boolean;
  readonly isInserted: boolean;
}

export const UNSTYLED: InlineStyle = { marks: Mark.none, keepsSpaces: false, isInserted: false };

const MONOSPACE = /mono(?:space|\b)|courier|consolas|menlo|monaco/i;
const HEADING = "h1, h2, h3, h4, h5, h6";

export function styleOf(element: HTMLElement, parent: InlineStyle): InlineStyle {
  const { fontWeight, fontStyle, fontFamily } = element.style;
  const font = element.getAttribute("face") ?? fontFamily;
  const spaces = declared(element, "white-space") || declared(element, "white-space-collapse");
  const lines = declared(element, "text-decoration") + declared(element, "text-decoration-line");
  let active = parent.marks;
  /** A declaration overrides the element's name: Google Docs wraps everything in a `b` of normal weight. */
  const set = (type: MarkType, selector: string, value: string, isOn: RegExp) => {
    if (value !== "" ? isOn.test(value) : element.matches(selector)) {
      active = type.create().addToSet(active);
    } else if (value !== "" && value !== "inherit") {
      active = type.removeFromSet(active);
    }
  };
  set(
    marks.strong,
    `b, strong, ${HEADING}`,
    element.closest(HEADING) ? "" : fontWeight,
    /^(?:bold|[6-9]00)/,
  );
  set(marks.emphasis, "i, em", fontStyle, /italic|oblique/);
  set(marks.strike, "s, del, strike", lines.includes("line-through") ? lines : "", /./);
  set(marks.code, "pre, code, kbd, samp, tt", element.closest("pre, code") ? "" : font, MONOSPACE);
  const href = element.matches("a") ? hrefOf(element) : undefined;
  return {
    marks: href ? linkTo(href).addToSet(active) : active,
    keepsSpaces: spaces ? /^pre(?!-line)|break-spaces/.test(spaces) : parent.keepsSpaces,
    isInserted: parent.isInserted || element.matches("ins"),
  };
}

/** A link that shows its own address stays text, which recipients see as a link. */
function hrefOf(link: HTMLElement): string | undefined {
  const href = safeHref(link.getAttribute("href") ?? "");
  const label = link.textContent.trim();
  return href !== null && safeHref(label) !== href && `mailto:${label}` !== href ? href : undefined;
}

const BASELINE = "0123456789+-−=()";
const SCRIPTS = {
  super: { characters: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾", sign: "^" },
  sub: { characters: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎", sign: "_" },
};

/** Returns the plain characters for a superscript or subscript, or undefined for any other element. */
export function scriptOf(element: HTMLElement): string | undefined {
  const position =
    element.localName === "sup"
      ? "super"
      : element.localName === "sub"
        ? "sub"
        : declared(element, "vertical-align");
  if ((position !== "super" && position !== "sub") || element instanceof HTMLTableCellElement) {
    return undefined;
  }
  const { characters, sign } = SCRIPTS[position];
  const text = element.textContent.replace(/\s+/g, " ").trim();
  const raised = Array.from(text, (char) => characters[BASELINE.indexOf(char)]);
  if (!raised.includes(undefined)) {
    return raised.join("");
  }
  // Ordinals, symbols and references such as [1] read the same on the baseline.
  if (/^(?:st|nd|rd|th|\[.*\]|[^\p{L}\p{N}]+)$/u.test(text)) {
    return text;
  }
  return sign + (text.length > 1 ? `(${text})` : text);
}
