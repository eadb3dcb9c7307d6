import type { Mention } from "@kodama/client";
import type { Block, Inline } from "./tree";

/** For each name as it was typed: which of its occurrences mean somebody; null is everybody. */
type Named = ReadonlyMap<string, ReadonlyMap<number, string | null>>;

/**
 * A text with the names in it that mean somebody as parts of their own. What is shown keeps the order in
 * which it was typed, so the third `@ann` there is the third here.
 */
export function withNames(
  blocks: readonly Block[],
  source: string,
  mentions: readonly Mention[],
): readonly Block[] {
  const named = namedIn(source, mentions);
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
          // Messages of earlier releases have mentions inside of addresses.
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
  const block = (one: Block): Block => {
    switch (one.kind) {
      case "paragraph":
        return { ...one, children: inline(one.children) };
      case "code":
        split(one.text, named, seen);
        return one;
      case "quote":
        return { ...one, children: one.children.map(block) };
      case "list":
        return {
          ...one,
          items: one.items.map((item) => ({ ...item, children: item.children.map(block) })),
        };
      case "table":
        return { ...one, rows: one.rows.map((row) => row.map(inline)) };
    }
  };
  return blocks.map(block);
}

function namedIn(source: string, mentions: readonly Mention[]): Named {
  const characters = [...source];
  const named = new Map<string, Map<number, string | null>>();
  for (const { from, to, userId } of mentions) {
    const name = characters.slice(from, to).join("");
    const before = characters.slice(0, from).join("");
    if (name !== "") {
      const places = named.get(name) ?? new Map<number, string | null>();
      named.set(name, places.set(before.split(name).length - 1, userId ?? null));
    }
  }
  return named;
}

/** Counts the names in a text on the way, and cuts out those that mean somebody. */
function split(text: string, named: Named, seen: Map<string, number>): readonly Inline[] {
  const found: { from: number; name: string; userId: string | null }[] = [];
  for (const [name, places] of named) {
    for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + name.length)) {
      const count = seen.get(name) ?? 0;
      seen.set(name, count + 1);
      const userId = places.get(count);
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
