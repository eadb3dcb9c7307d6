declare global {
  /** What `watchForBareText` has found on this page. */
  var bareText: string[] | undefined;
}

/**
 * Keeps, in `bareText`, every text that React has put on the page without an element of its own.
 * Translators and extensions replace text nodes; React then fails as soon as it has to move or remove
 * one that stood beside other things, and the whole page is gone. Where a text is all that an element
 * holds, React asks the element, and never looks for the node.
 *
 * What never changes in part is excepted: what a person wrote (`data-prose`), and what Radix tells
 * screen readers of a notice (`assertive`), which goes with its element. React marks the nodes that
 * it will look for; those are what is kept. This runs in a page as it is, and refers to nothing
 * outside itself.
 *
 * @param aloud also says it as an error on the console
 */
export function watchForBareText(spoken = false): void {
  const found: string[] = [];
  globalThis.bareText = found;
  const visit = (node: Node): void => {
    if (node.nodeType !== Node.TEXT_NODE) {
      node.childNodes.forEach(visit);
      return;
    }
    const parent = node.parentElement;
    const sought = Object.keys(node).some((key) => key.startsWith("__reactFiber$"));
    if (sought && !parent?.closest("[data-prose], [aria-live=assertive]")) {
      const text = `"${node.nodeValue}" in ${parent?.outerHTML.slice(0, 200)}`;
      found.push(text);
      if (spoken) {
        // biome-ignore lint/suspicious/noConsole: where tests in a browser listen
        console.error(`Text without an element of its own: ${text}`);
      }
    }
  };
  new MutationObserver((changes) => {
    for (const change of changes) {
      change.addedNodes.forEach(visit);
    }
  }).observe(document, { childList: true, subtree: true });
}
