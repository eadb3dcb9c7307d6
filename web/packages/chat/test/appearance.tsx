import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { trimContent } from "../src/features/input/content";
import { labelOf } from "../src/features/input/names";
import { Markdown, MentionContext } from "../src/markdown/Markdown";
import { findMentions } from "../src/markdown/usernames";
import { NAMES } from "./DrivenEditor";

/** The selectors of each look in a message and in the editor. */
const LOOKS = {
  strong: "strong",
  em: "em",
  s: "s",
  a: "a",
  code: ":not(pre) > code",
  pre: "pre, [data-line=code]",
  quote: "blockquote, [data-quote]",
  item: "li, [data-level]",
  cell: "th, td, [data-cell]",
};

function Mention({ text, userId }: { text: string; userId: string | null }) {
  return labelOf(text, NAMES.mention(userId ?? "") ?? {});
}

/** Renders a text as its recipients see it. */
export function received(markdown: string): Element {
  const source = trimContent(markdown);
  const mentions = findMentions(source, (name) => NAMES.mention(name) && name);
  const holder = document.createElement("div");
  const root = createRoot(holder);
  flushSync(() =>
    root.render(
      <MentionContext.Provider value={Mention}>
        <Markdown source={source} mentions={mentions} collapsible={false} />
      </MentionContext.Provider>,
    ),
  );
  const copy = holder.cloneNode(true) as Element;
  root.unmount();
  return copy;
}

/** Returns the text of a message or an editor as runs of equal looks, without spaces and dimmed syntax. */
export function appearance(root: Element): { text: string; looks: string }[] {
  const runs: { text: string; looks: string }[] = [];
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const parent = node.parentElement as Element;
    const text = node.nodeValue?.replace(/[\s\u2060]/g, "") ?? "";
    if (text !== "" && !parent.closest("[data-aside], [data-syntax], [data-marker]")) {
      const looks = Object.entries(LOOKS)
        .flatMap(([look, selector]) => (parent.closest(selector) ? look : []))
        .join(" ");
      const joined = runs.at(-1)?.looks === looks ? runs.pop()?.text : "";
      runs.push({ text: joined + text, looks });
    }
  }
  return runs;
}
