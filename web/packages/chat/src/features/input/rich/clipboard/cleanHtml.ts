/** Longer or deeper HTML would block the page while it is parsed. */
const MAX_LENGTH = 2_000_000;
const MAX_TAGS = 30_000;
const MAX_DEPTH = 100;

/** Stands for a line break inside a paragraph. Pasted text never contains it. */
export const LINE_BREAK = "\uFDD2";

/** The elements that need no end tag. */
const UNNESTED = /^(?:br|hr|img|input|meta|link|col|wbr|area|source|p|li|d[td]|t[rdh]|option)$/i;
const HIDDEN = "script, noscript, noembed, title, svg, button, select, rt, rp, xml, [hidden]";

/** Whether HTML is within the limits of `cleanHtml`. Takes linear time. */
export function isParsable(html: string): boolean {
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
 * Parses clipboard HTML into an inert document, which loads and runs nothing, and rewrites what the
 * rules of the schema cannot read: the lists of Word, layout tables, headings and line breaks.
 */
export function cleanHtml(html: string): HTMLElement {
  // The content security policy reports styles and event handlers even in an inert document.
  const inert = html
    .replace(/<(\/?)style\b/gi, "<$1noembed")
    .replace(/<base\b/gi, "<meta")
    .replace(/<[a-z][^<>]*/gi, (tag) =>
      tag.replace(/(?<=\s)style(?=\s*=)/gi, "data-css").replace(/(?<=\s)(?=on\w+\s*=)/gi, "data-"),
    )
    .replace(/[\uFDD0-\uFDD2]/g, "");
  const { body } = new DOMParser().parseFromString(inert, "text/html");
  const all = (selector: string) => [...body.querySelectorAll<HTMLElement>(selector)];
  for (const element of all("[data-css]")) {
    element.style.cssText = element.getAttribute("data-css") ?? "";
  }
  nestWordLists(all("[data-css*=mso-list]"));
  for (const element of all(`${HIDDEN}, [data-css]`).filter(isHidden)) {
    element.remove();
  }
  for (const image of all("img")) {
    // Many sites draw emoji as images.
    image.replaceWith(/^(?:\P{L}+|:\S+:)$/u.exec(image.getAttribute("alt") ?? "")?.[0] ?? "");
  }
  for (const part of all("table, thead, tbody, tfoot, tr, td, th").filter(isLayout)) {
    rename(part, "div");
  }
  for (const heading of all("h1, h2, h3, h4, h5, h6")) {
    wrapContent(heading, "b");
    for (const part of heading.querySelectorAll<HTMLElement>("[data-css]")) {
      part.style.removeProperty("font-weight");
    }
  }
  for (const block of all(
    ":is(td, th) :is(p, div, ul, ol, li, pre, blockquote, h1, h2, h3, h4, h5, h6)",
  )) {
    rename(block, "span").after(" ");
  }
  for (const end of all("pre div + div")) {
    end.before("\n");
  }
  for (const br of all("br")) {
    br.replaceWith(br.closest("pre") ? "\n" : br.closest("td, th") ? " " : LINE_BREAK);
  }
  for (const paragraph of all("p").filter(isSpaced)) {
    paragraph.after(body.ownerDocument.createElement("p"));
  }
  return body;
}

/** Reads a declaration that the browser may not know. */
function declared(element: Element, property: string): string {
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

/** Email uses tables for layout too. */
function isLayout(part: HTMLElement): boolean {
  const table = part.closest("table");
  return (
    !table ||
    table.rows.length < 2 ||
    ![...table.rows].slice(0, 2).some(({ cells }) => cells.length > 1) ||
    table.getAttribute("role") === "presentation" ||
    table.querySelector("table") !== null
  );
}

/** Whether an empty line follows. In word processors, a paragraph is only a line. */
function isSpaced(paragraph: HTMLElement): boolean {
  return (
    paragraph.matches(":not([class^=Mso], li *)") &&
    !/^0[a-z]*$/.test(declared(paragraph, "margin-bottom") || declared(paragraph, "margin"))
  );
}

/** Word writes a list as paragraphs that state their level and have their marker as text. */
function nestWordLists(candidates: readonly HTMLElement[]): void {
  let open: HTMLElement[] = [];
  for (const paragraph of candidates) {
    const level = Number(/level(\d)/.exec(declared(paragraph, "mso-list"))?.[1] ?? 0);
    if (level === 0 || paragraph.localName === "li") {
      continue;
    }
    open = paragraph.previousElementSibling === open[0] ? open.slice(0, level) : [];
    if (open.length < level) {
      const marker = [...paragraph.querySelectorAll("span")].find(isHidden)?.textContent ?? "";
      const number = marker.normalize("NFKC").match(/\d+/g)?.at(-1);
      const list = paragraph.ownerDocument.createElement(number ? "ol" : "ul");
      list.setAttribute("start", number ?? "1");
      paragraph.before(list);
      open.at(-1)?.lastElementChild?.append(list);
      open.push(list);
    }
    open.at(-1)?.append(rename(paragraph, "li"));
  }
}

function rename(element: Element, name: string): HTMLElement {
  const renamed = wrapContent(element, name);
  element.replaceWith(renamed);
  return renamed;
}

function wrapContent(element: Element, name: string): HTMLElement {
  const wrapper = element.ownerDocument.createElement(name);
  wrapper.append(...element.childNodes);
  element.append(wrapper);
  return wrapper;
}
