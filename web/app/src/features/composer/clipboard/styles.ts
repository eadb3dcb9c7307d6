import { safeHref } from "../../../markdown/links";

/** The inline formats of a piece of text. */
export interface Style {
  readonly strong?: boolean;
  readonly emphasis?: boolean;
  readonly strike?: boolean;
  readonly code?: boolean;
  readonly href?: string | undefined;
  readonly keepsLines?: boolean;
}

/**
 * Parses clipboard HTML into an inert document, which loads and runs nothing. Style attributes are
 * renamed, because the content security policy rejects them even there.
 */
export function parseHtml(html: string): HTMLElement {
  const inert = html
    .replace(/<(\/?)style\b/gi, "<$1noembed")
    .replace(/<base\b/gi, "<meta")
    .replace(/<[a-z](?:[^<>"']|"[^"]*"|'[^']*')*>/gi, (tag) =>
      tag.replace(/\sstyle=/gi, " data-css="),
    );
  return new DOMParser().parseFromString(inert, "text/html").body;
}

/** Returns a property of an element's style attribute in lower case, or "". */
export function css(element: Element, property: string): string {
  const declarations = element.getAttribute("data-css")?.toLowerCase().split(";") ?? [];
  return (
    declarations
      .findLast((text) => text.trim().startsWith(`${property}:`))
      ?.split(":")[1]
      ?.trim() ?? ""
  );
}

export function isHidden(element: Element): boolean {
  return (
    /^(script|noscript|noembed|title|svg|button|select|rt|rp|xml)$/.test(element.localName) ||
    element.hasAttribute("hidden") ||
    css(element, "display") === "none" ||
    css(element, "user-select") === "none" ||
    css(element, "mso-list") === "ignore"
  );
}

/** The style attribute overrides the tag: Google Docs wraps everything in a `b` of normal weight. */
export function styleOf(element: Element, parent: Style): Style {
  const has = (property: string, value: RegExp, tags: RegExp, inherited = false) => {
    const declared = css(element, property).replace("inherit", "");
    return declared ? value.test(declared) : inherited || tags.test(element.localName);
  };
  return {
    strong:
      /^h\d$/.test(element.localName) ||
      has("font-weight", /bold|[6-9]00/, /^(b|strong)$/, parent.strong),
    emphasis: has("font-style", /italic/, /^(i|em)$/, parent.emphasis),
    strike:
      parent.strike ||
      ["text-decoration", "text-decoration-line"].some((name) =>
        has(name, /line-through/, /^(s|del|strike)$/),
      ),
    code:
      parent.code ||
      /^(code|kbd|samp|tt|pre)$/.test(element.localName) ||
      /mono(space|\b)|courier|consolas|menlo|monaco/.test(css(element, "font-family")),
    href: safeHref(element.getAttribute("href") ?? "") ?? parent.href,
    keepsLines: has("white-space", /^pre|break-spaces/, /^pre$/, parent.keepsLines),
  };
}
