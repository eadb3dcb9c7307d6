import { CHECKBOX, HEADING } from "./blocks";
import type { InlineReader, Leaf } from "./InlineReader";
import { ITEM } from "./markers";
import { type Node, PREFIXES } from "./syntaxNodes";
import type { Block, Inline, Item, Range } from "./tree";

/** Converts the nodes of micromark to paragraphs, headings, code blocks, quotes, lists and tables. */
export class BlockReader {
  readonly #text: InlineReader;
  readonly #hasHeadings: boolean;

  constructor(text: InlineReader, hasHeadings: boolean) {
    this.#text = text;
    this.#hasHeadings = hasHeadings;
  }

  /** Leaves out the text before `start`. */
  read(nodes: readonly Node[], start = 0): Block[] {
    const found: Block[] = [];
    let run: Leaf[] = [];
    const endRun = () => {
      found.push(...(this.#hasHeadings ? this.#sections(run) : this.#paragraph(run)));
      run = [];
    };
    for (const node of nodes) {
      switch (node.type) {
        case "codeFenced":
          endRun();
          found.push(this.#code(node));
          break;
        case "blockQuote":
          endRun();
          this.#text.addPart("quote", node);
          found.push({ kind: "quote", children: this.read(node.children) });
          break;
        case "listOrdered":
        case "listUnordered":
          endRun();
          found.push(...this.#lists(node));
          break;
        case "table":
          endRun();
          found.push(this.#table(node));
          break;
        default:
          for (const leaf of this.#text.leaves(node)) {
            if (leaf.from >= start) {
              run.push(leaf);
            } else if (leaf.to > start) {
              run.push({ ...leaf, from: start });
            }
          }
      }
    }
    endRun();
    return found;
  }

  #paragraph(run: readonly Leaf[]): Block[] {
    const leaves = withoutBlankLines(run, this.#text.source);
    return leaves.length > 0 ? [{ kind: "paragraph", children: this.#text.inline(leaves) }] : [];
  }

  /** Splits a text at its headings. They are not indented, so no quote or list item has one. */
  #sections(run: readonly Leaf[]): Block[] {
    const { source } = this.#text;
    const found: Block[] = [];
    let done = 0;
    for (let first = 0, end = 0; first < run.length; first = ++end) {
      while (end < run.length && run[end]?.kind !== "break") {
        end++;
      }
      const line = run.slice(first, end);
      const { from = 0 } = line[0] ?? {};
      const range = { from, to: line.at(-1)?.to ?? from };
      const marker = (source[from - 1] ?? "\n") === "\n" && HEADING.exec(this.#text.cut(range));
      if (marker) {
        const start = from + marker[0].length;
        const leaves = line
          .filter(({ to }) => to > start)
          .map((leaf) => ({ ...leaf, from: Math.max(leaf.from, start) }));
        found.push(...this.#paragraph(run.slice(done, first)));
        this.#text.addPart("heading", range);
        const level = marker[1]?.length ?? 1;
        found.push({ kind: "heading", level, children: this.#text.inline(leaves) });
        done = end;
      }
    }
    return [...found, ...this.#paragraph(run.slice(done))];
  }

  #code({ children }: Node): Block {
    const [fence, ...rest] = children;
    const info = fence?.children.find(({ type }) => type === "codeFencedFenceInfo");
    const end = rest.findLastIndex(({ type }) => type === "codeFencedFence");
    const inner = rest.slice(0, end).filter(({ type }) => CODE.has(type));
    // The line breaks after the opening fence and before the closing one are not part of the code.
    const parts = inner.slice(1, -1).map(visible);
    const first = inner[0];
    const last = inner.length > 1 ? inner.at(-1) : undefined;
    const close = rest[end];
    if (fence && first && close) {
      this.#text.marks.push({
        kind: "codeBlock",
        open: { from: fence.from, to: first.from + 1 },
        close: { from: last?.from ?? close.from, to: close.to },
      });
    }
    return {
      kind: "code",
      language: info ? this.#text.cut(info) : "",
      text: this.#text.show(parts),
    };
  }

  /** A blank line between two items is kept by splitting the list in two. */
  #lists(list: Node): Block[] {
    const found: { items: Item[] }[] = [];
    let nodes: Node[] = [];
    let marker: Node | undefined;
    let apart = true;
    const endItem = () => {
      if (marker !== undefined) {
        if (apart) {
          found.push({ items: [] });
        }
        found.at(-1)?.items.push(this.#item(marker, nodes));
        apart = nodes.at(-1)?.type === "lineEndingBlank";
      }
      nodes = [];
    };
    for (const node of list.children) {
      if (node.type === "listItemPrefix") {
        endItem();
        marker = node;
      } else if (!PREFIXES.has(node.type)) {
        nodes.push(node);
      }
    }
    endItem();
    const ordered = list.type === "listOrdered";
    return found.map(({ items }) => ({ kind: "list", ordered, items }));
  }

  #item(prefix: Node, nodes: readonly Node[]): Item {
    const [first] = nodes;
    const marker = this.#text.cut(prefix).trim();
    const last = nodes.findLast(({ type }) => !/^line(?:Ending|Prefix)/.test(type)) ?? prefix;
    this.#text.addPart("item", { from: prefix.from, to: last.to });
    this.#text.addPart("marker", prefix);
    const box = first?.type === "content" && CHECKBOX.exec(this.#text.cut(first));
    const start = box ? first.from + box[0].length : prefix.to;
    const blocks = this.read(nodes, this.#text.source[start] === ITEM ? start + 1 : start);
    if (!box) {
      return { marker, children: blocks };
    }
    this.#text.addPart("checkbox", { from: first.from, to: first.from + "[ ]".length });
    const task = { checked: box[1] !== " ", at: first.from + 1 };
    const hasLabel = blocks[0]?.kind === "paragraph";
    return { marker, task, children: hasLabel ? blocks : [EMPTY_LABEL, ...blocks] };
  }

  #table(table: Node): Block {
    const rows: Inline[][][] = [];
    const align = table.align ?? [];
    const visit = (node: Node) => {
      const cells = node.children.filter(({ type }) => CELL.has(type));
      for (const [column, { from, to }] of cells.entries()) {
        this.#text.parts.push({ kind: "cell", from, to, align: align[column] });
      }
      if (node.type === "tableRow") {
        rows.push(cells.map((cell) => this.#cell(cell)));
      } else {
        node.children.forEach(visit);
      }
    };
    this.#text.addPart("table", table);
    visit(table);
    return { kind: "table", align, rows };
  }

  #cell(cell: Node): Inline[] {
    const content = cell.children.find(({ type }) => type === "tableContent");
    for (const { index } of this.#text.cut(cell).matchAll(/\\(?=\|)/g)) {
      this.#text.escapes.add(cell.from + index);
    }
    return content
      ? this.#text.inline(content.children.flatMap((node) => this.#text.leaves(node)))
      : [];
  }
}

const CODE = new Set(["codeFlowValue", "lineEnding"]);
const CELL = new Set(["tableHeader", "tableData", "tableDelimiter"]);
const EMPTY_LABEL: Block = { kind: "paragraph", children: [] };

/** A line break is one character, even if its token includes the next line's prefix. */
function visible({ type, from, to }: Node): Range {
  return { from, to: type === "lineEnding" ? from + 1 : to };
}

/** Drops leading and trailing blank lines and keeps all other whitespace. */
function withoutBlankLines(leaves: readonly Leaf[], source: string): readonly Leaf[] {
  const blank = (leaf: Leaf) =>
    leaf.kind === "break" ||
    (leaf.kind === "text" && source.slice(leaf.from, leaf.to).trim() === "");
  const first = leaves.findIndex((leaf) => !blank(leaf));
  if (first < 0) {
    return [];
  }
  const lineStart = leaves.slice(0, first).findLastIndex(({ kind }) => kind === "break") + 1;
  const last = leaves.findLastIndex((leaf) => !blank(leaf));
  const lineEnd = leaves.findIndex(({ kind }, index) => index > last && kind === "break");
  return leaves.slice(lineStart, lineEnd < 0 ? undefined : lineEnd);
}
