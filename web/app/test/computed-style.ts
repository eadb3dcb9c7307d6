/** Attributes that jsdom's default style sheet does not select. The app's styles are not loaded. */
const UNSTYLED = /^(aria-.*|class|d|for|id|name|role|value)$/;

/** Describes what an element's style depends on: the tags and attributes of it and its ancestors. */
function styleKey(element: Element | null): string {
  if (element === null) {
    return "";
  }
  const attributes = element
    .getAttributeNames()
    .filter((name) => !UNSTYLED.test(name))
    .map((name) => `${name}=${element.getAttribute(name)}`);
  return `${styleKey(element.parentElement)}<${element.localName} ${attributes.join(" ")}>`;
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
