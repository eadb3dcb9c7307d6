import type { Locator, Page } from "@playwright/test";

/** The rich text editor, or the text area that a user can prefer. */
export type EditorKind = "rich text" | "plain text";

/** Selects the editor for the context's next page load. */
export async function preferEditor(page: Page, kind: EditorKind): Promise<void> {
  await page.addInitScript((richText) => {
    localStorage.setItem("kodama.preferences", JSON.stringify({ richText }));
  }, kind === "rich text");
}

/** Narrows the locator of a message input to one editor. The rich text editor loads late. */
export function asEditor(input: Locator, kind: EditorKind = "rich text"): Locator {
  return input.and(input.page().locator(kind === "rich text" ? ".ProseMirror" : "textarea"));
}

/**
 * Runs in the page. Returns what an input or a message shows, in a notation that leaves out styles
 * and wrappers: `ul(li(one)li(strong(two)))`. A line break or a new paragraph is `\n`. The editor
 * shows the syntax of blocks as text.
 */
export function outlineOf(root: Element): string {
  const outline = (node: Node): string => {
    if (!(node instanceof HTMLElement)) {
      return node instanceof Text ? node.data : "";
    }
    if (
      node.matches(
        "[data-aside], [data-syntax=inline], .ProseMirror-trailingBreak, .ProseMirror-separator",
      )
    ) {
      return "";
    }
    if (node.matches("[data-mention], [data-channel]")) {
      return `chip(${node.textContent})`;
    }
    const content = [...node.childNodes].map(outline).join("");
    if (node.matches("strong, em, s, :not(pre) > code, pre, blockquote, ul, ol, li, table, tr")) {
      return `${node.localName}(${content})`;
    }
    if (node.matches("th, td")) {
      return `cell(${content})`;
    }
    if (node.matches("a")) {
      return `a(${content} ${node.getAttribute("href")})`;
    }
    return node.matches("br, p + p") ? `\n${content}` : content;
  };
  return root instanceof HTMLTextAreaElement ? root.value : outline(root);
}
