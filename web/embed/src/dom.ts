const LINK = /https?:\/\/[^\s<>"'、。）」]+[^\s<>"'、。）」.,;:!?)\]]/g;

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

export function externalLink(href: string, text: string): HTMLElement {
  return element("a", { href, target: "_blank", rel: "noopener noreferrer" }, text);
}

/** Splits text into plain parts and links. */
export function* linkify(content: string): Generator<string | Node> {
  let end = 0;
  for (const { 0: url, index } of content.matchAll(LINK)) {
    yield content.slice(end, index);
    yield externalLink(url, url);
    end = index + url.length;
  }
  yield content.slice(end);
}
