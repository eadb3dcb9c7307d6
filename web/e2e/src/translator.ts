/**
 * Simulates browser translation: replaces every text node, including later and changed ones, with
 * elements that contain a new text. Content marked as untranslatable is left alone. The new texts
 * contain the old ones, so locators still work. Runs in the page and must be self-contained.
 */
export function translate(): void {
  const created = new WeakSet<Node>();
  const replace = (text: Node): void => {
    const parent = text.parentElement;
    if (!parent || created.has(text) || !text.nodeValue?.trim()) {
      return;
    }
    if (parent.closest("[translate=no], script, style, textarea, [contenteditable], svg")) {
      return;
    }
    const font = document.createElement("font");
    const inner = font.appendChild(document.createElement("font"));
    created.add(inner.appendChild(document.createTextNode(`‹${text.nodeValue}›`)));
    text.parentNode?.replaceChild(font, text);
  };
  const visit = (node: Node): void => {
    const texts = document.createTreeWalker(node, NodeFilter.SHOW_TEXT);
    const found: Node[] = node.nodeType === Node.TEXT_NODE ? [node] : [];
    while (texts.nextNode()) {
      found.push(texts.currentNode);
    }
    found.forEach(replace);
  };
  const begin = () => {
    visit(document.body);
    new MutationObserver((changes) => {
      for (const { type, target, addedNodes } of changes) {
        if (type === "characterData") {
          created.delete(target);
          replace(target);
        }
        addedNodes.forEach(visit);
      }
    }).observe(document.body, { childList: true, characterData: true, subtree: true });
  };
  if (document.readyState === "loading") {
    addEventListener("DOMContentLoaded", begin);
  } else {
    begin();
  }
}
