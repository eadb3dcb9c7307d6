/** `style`, and the attributes that affect layout in jsdom's default style sheet. The app's styles are not loaded. */
const STYLED = /^(align|dir|disabled|frame|hidden|open|popover|rules|sizes|style|type)$/;

/** The number of nested plain wrappers makes no difference to their descendants. */
const WRAPPERS = /(<(div|span) >)+$/;

/** Describes what an element's style depends on: the tags and attributes of it and its ancestors. */
function styleKey(element: Element | null): string {
  if (element === null) {
    return "";
  }
  const attributes = element
    .getAttributeNames()
    .filter((name) => STYLED.test(name))
    .map((name) => `${name}=${element.getAttribute(name)}`);
  const ancestors = styleKey(element.parentElement).replace(WRAPPERS, "<div >");
  return `${ancestors}<${element.localName} ${attributes.join(" ")}>`;
}

/**
 * Caches computed styles across renders and tests. Role queries read the style of every element, and
 * jsdom matches its whole default style sheet again after each change of the document.
 */
export function cacheComputedStyles(): void {
  const compute = getComputedStyle;
  const cache = new Map<string, CSSStyleDeclaration>();
  globalThis.getComputedStyle = (element) => {
    const key = styleKey(element);
    const style = cache.get(key) ?? compute(element);
    cache.set(key, style);
    return style;
  };
}
