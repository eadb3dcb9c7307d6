import type { Block, Inline } from "./tree";

const BREAK: Inline = { kind: "break" };

/** Converts blocks to inline nodes, with a line break between blocks, list items and table rows. */
export function flatten(blocks: readonly Block[]): readonly Inline[] {
  return joined(blocks.flatMap(linesOf), BREAK);
}

function linesOf(block: Block): (readonly Inline[])[] {
  switch (block.kind) {
    case "paragraph":
    case "heading":
      return [block.children];
    case "code":
      return [[block]];
    case "quote":
      return [flatten(block.children)];
    case "list":
      return block.items.map(({ marker, task, children }) => [
        { kind: "text", text: `${task ? (task.checked ? "☑" : "☐") : marker} ` },
        ...flatten(children),
      ]);
    case "table":
      return block.rows.map((cells) => joined(cells, { kind: "text", text: "\t" }));
  }
}

function joined(parts: readonly (readonly Inline[])[], separator: Inline): readonly Inline[] {
  return parts.flatMap((part) => [separator, ...part]).slice(1);
}
