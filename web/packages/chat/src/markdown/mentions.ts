import type { Mention } from "@kodama/client";
import type { Block, Inline } from "./tree";

/** For each mention as typed, maps its occurrence numbers to user IDs. Null means `@all`. */
type MentionIndex = ReadonlyMap<string, ReadonlyMap<number, string | null>>;

/**
 * Splits the mentions of a text into separate nodes. Rendering preserves the source order, so the
 * third `@ann` in the source is the third in the tree.
 */
export function withMentions(
  blocks: readonly Block[],
  source: string,
  mentions: readonly Mention[],
): readonly Block[] {
  const named = indexMentions(source, mentions);
  const seen = new Map<string, number>();
  const inline = (nodes: readonly Inline[]): readonly Inline[] =>
    nodes.flatMap((node): readonly Inline[] => {
      switch (node.kind) {
        case "text":
          return split(node.text, named, seen);
        case "code":
          split(node.text, named, seen);
          return [node];
        case "break":
        case "name":
          return [node];
        case "link": {
          // Messages from earlier releases have mentions inside URLs.
          const children = inline(node.children);
          if (node.isBare) {
            return [node];
          }
          split(node.href, named, seen);
          return [{ ...node, children }];
        }
        default:
          return [{ ...node, children: inline(node.children) }];
      }
    });
  const block = (other: Block): Block => {
    switch (other.kind) {
      case "paragraph":
      case "heading":
        return { ...other, children: inline(other.children) };
      case "code":
        split(other.text, named, seen);
        return other;
      case "quote":
        return { ...other, children: other.children.map(block) };
      case "list":
        return {
          ...other,
          items: other.items.map((item) => ({ ...item, children: item.children.map(block) })),
        };
      case "table":
        return { ...other, rows: other.rows.map((row) => row.map(inline)) };
    }
  };
  return blocks.map(block);
}

function indexMentions(source: string, mentions: readonly Mention[]): MentionIndex {
  const characters = [...source];
  const named = new Map<string, Map<number, string | null>>();
  for (const { from, to, userId } of mentions) {
    const name = characters.slice(from, to).join("");
    const before = characters.slice(0, from).join("");
    if (name !== "") {
      const ranges = named.get(name) ?? new Map<number, string | null>();
      named.set(name, ranges.set(before.split(name).length - 1, userId ?? null));
    }
  }
  return named;
}

/** Counts the occurrences of each name in a text, and splits out those that are mentions. */
function split(text: string, named: MentionIndex, seen: Map<string, number>): readonly Inline[] {
  const found: { from: number; name: string; userId: string | null }[] = [];
  for (const [name, ranges] of named) {
    for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + name.length)) {
      const count = seen.get(name) ?? 0;
      seen.set(name, count + 1);
      const userId = ranges.get(count);
      if (userId !== undefined) {
        found.push({ from: at, name, userId });
      }
    }
  }
  const parts: Inline[] = [];
  let end = 0;
  for (const { from, name, userId } of found.sort((a, b) => a.from - b.from)) {
    if (from > end) {
      parts.push({ kind: "text", text: text.slice(end, from) });
    }
    parts.push({ kind: "name", text: name, userId });
    end = from + name.length;
  }
  return end < text.length || parts.length === 0
    ? [...parts, { kind: "text", text: text.slice(end) }]
    : parts;
}
