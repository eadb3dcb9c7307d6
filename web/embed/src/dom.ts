/** Creates an element. Strings become text nodes, never HTML. */
export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  properties: Partial<HTMLElementTagNameMap[K]>,
  ...children: (string | Node)[]
): HTMLElementTagNameMap[K] {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

export function externalLink(href: string, ...label: (string | Node)[]): HTMLElement {
  return element(
    "a",
    { href, title: href, target: "_blank", rel: "noopener noreferrer" },
    ...label,
  );
}
