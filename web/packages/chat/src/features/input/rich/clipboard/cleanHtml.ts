/** Longer or deeper HTML would block the page while it is parsed. */
const MAX_LENGTH = 2_000_000;
const MAX_TAGS = 30_000;
const MAX_DEPTH = 100;

/** The attribute that has the marker of a paragraph that Word shows as a list item. */
export const WORD_MARKER = "data-word-marker";

/** The elements that need no end tag. */
const UNNESTED = /^(?:br|hr|img|input|meta|link|col|wbr|area|source|p|li|d[td]|t[rdh]|option)$/i;
const HIDDEN = "script, noscript, noembed, title, svg, button, select, rt, rp, xml, [hidden]";

/** Thrown if the conversion of pasted HTML would block the page. */
export class TooComplex extends Error {}

/** Whether HTML is within the limits. Takes linear time. */
function isParsable(html: string): boolean {
  if (html.length > MAX_LENGTH) {
    return false;
  }
  const open: string[] = [];
  let tags = 0;
  for (const [, slash, name = ""] of html.matchAll(/<(\/?)([a-z][\w:-]*)/gi)) {
    if (!slash && !UNNESTED.test(name)) {
      open.push(name.toLowerCase());
    } else if (slash && open.includes(name.toLowerCase())) {
      open.length = open.lastIndexOf(name.toLowerCase());
    }
    if (++tags > MAX_TAGS || open.length > MAX_DEPTH) {
      return false;
    }
  }
  return true;
}

/**
 * Parses clipboard HTML into an inert document, which loads and runs nothing, and removes what the
 * user did not see.
 */
export function cleanHtml(html: string): HTMLElement {
  if (!isParsable(html)) {
    throw new TooComplex();
  }
  // The content security policy reports styles and event handlers even in an inert document.
  const inert = html
    .replace(/<(\/?)style\b/gi, "<$1noembed")
    .replace(/<base\b/gi, "<meta")
    .replace(/<[a-z][^<>]*/gi, (tag) =>
      tag.replace(/(?<=\s)style(?=\s*=)/gi, "data-css").replace(/(?<=\s)(?=on\w+\s*=)/gi, "data-"),
    );
  const { body } = new DOMParser().parseFromString(inert, "text/html");
  const all = (selector: string) => [...body.querySelectorAll<HTMLElement>(selector)];
  for (const element of all("[data-css]")) {
    element.style.cssText = element.getAttribute("data-css") ?? "";
  }
  // Word writes the marker of a list item as hidden text.
  for (const paragraph of all("[data-css*=mso-list]:not(li)")) {
    const marker = [...paragraph.querySelectorAll("span")].find(isHidden)?.textContent.trim();
    if (/level\d/.test(declared(paragraph, "mso-list"))) {
      paragraph.setAttribute(WORD_MARKER, marker ?? "");
    }
  }
  for (const element of all(`${HIDDEN}, [data-css]`).filter(isHidden)) {
    // A cell that cannot be selected still occupies its column.
    const keepsPlace = element.matches("td, th") && declared(element, "display") !== "none";
    keepsPlace ? element.replaceChildren() : element.remove();
  }
  for (const image of all("img")) {
    // Many sites draw emoji as images.
    image.replaceWith(/^(?:\P{L}+|:\S+:)$/u.exec(image.getAttribute("alt") ?? "")?.[0] ?? "");
  }
  return body;
}

/** Reads a declaration that the browser may not know. */
export function declared(element: Element, property: string): string {
  const pattern = new RegExp(`(?:^|;)\\s*${property}:([^;]*)`, "i");
  return (
    pattern
      .exec(element.getAttribute("data-css") ?? "")?.[1]
      ?.trim()
      .toLowerCase() ?? ""
  );
}

function isHidden(element: HTMLElement): boolean {
  return (
    element.matches(HIDDEN) ||
    declared(element, "display") === "none" ||
    declared(element, "user-select") === "none" ||
    declared(element, "mso-list") === "ignore"
  );
}
