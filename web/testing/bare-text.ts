declare global {
  /** The bare text nodes found on this page. */
  var bareText: string[] | undefined;
}

/**
 * Records every text node that React renders without an element of its own. Browser translation and
 * extensions replace text nodes. React then crashes the whole page when it moves or removes one
 * that has siblings. Text that is an element's only child is safe, because React updates it through
 * the element. Content that is only ever replaced as a whole is exempt: user content
 * (`data-prose`), and Radix's screen reader announcements (`assertive`), which are removed with
 * their element. React marks the nodes that it tracks, and only those are recorded. This function
 * runs in the page and must be self-contained.
 *
 * @param aloud whether to also log each finding as a console error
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
