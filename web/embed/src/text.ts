import type { Mention, User } from "@kodama/client";
import { flatten } from "../../app/src/markdown/flatten";
import { withMentions } from "../../app/src/markdown/mentions";
import { parseMarkdown } from "../../app/src/markdown/parser";
import type { Block, Inline } from "../../app/src/markdown/tree";
import { findMentions } from "../../app/src/markdown/usernames";
import { splitAtNeutral, textDirection } from "../../app/src/text/textDirection";
import { element, externalLink } from "./dom";

const TAGS = { strong: "strong", emphasis: "em", strike: "s" } as const;

/** Every update renders all messages again, so their syntax trees are cached. */
const parsed = new Map<string, readonly Block[]>();
const MAX_CACHED = 2_000;

/** Renders Markdown with the web app's parser. The text is never interpreted as HTML. */
export function textView(
  source: string,
  users: ReadonlyMap<string | null, User>,
  mentions: readonly Mention[] = findMentions(source, users.values()),
): HTMLElement {
  const render = (node: Inline): string | Node | (string | Node)[] => {
    switch (node.kind) {
      case "text":
        return splitAtNeutral(node.text).map((part, i) =>
          i % 2 ? element("bdi", {}, part) : part,
        );
      case "break":
        return "\n";
      case "name": {
        const user = users.get(node.userId);
        return element("bdi", {}, user ? `@${user.displayName}` : node.text);
      }
      case "code":
        return element("code", { dir: "ltr" }, node.text);
      case "link":
        return externalLink(node.href, ...node.children.flatMap(render));
      default:
        return element(TAGS[node.kind], {}, ...node.children.flatMap(render));
    }
  };
  const lines = withMentions(parse(source), source, mentions).flatMap((block) => {
    const nodes = flatten([block]).flatMap(render);
    return ["\n", ...(block.kind === "quote" ? [element("q", {}, ...nodes)] : nodes)];
  });
  return element("p", { dir: textDirection(source) }, ...lines.slice(1));
}

function parse(source: string): readonly Block[] {
  if (parsed.size > MAX_CACHED) {
    parsed.clear();
  }
  const blocks = parsed.get(source) ?? parseMarkdown(source).blocks;
  parsed.set(source, blocks);
  return blocks;
}
