import { CHECKBOX, linesOf } from "./blocks";
import type { CodeSpan } from "./code";
import { emphasisIn, PLACEHOLDER } from "./emphasis";
import { safeHref } from "./links";
import { ESCAPED, ITEM } from "./markers";
import { inlineContent, maskCode, withMasks } from "./mask";
import { type Node, syntaxNodes } from "./syntaxNodes";
import { tokenize } from "./tokenize";
import type { Block, Inline, Item, Marks, ParsedText, Part, Range } from "./tree";

/**
 * Parses the subset of GitHub Flavored Markdown used in chat: emphasis, code, links, quotes, lists
 * and tables. A character is hidden only if it cannot be meant literally. Where the Markdown parser
 * would disagree, it receives a copy with that character masked. The output is always sliced from
 * the original text.
 */
export function parseMarkdown(typed: string): ParsedText {
  const source = typed.replace(/\r\n?/g, "\n");
  return new Parser(source, escapesIn(source)).read();
}

const ESCAPES = /(?<![\\\u2063])(\\+)(?=[*_~`[\]()>+\-.])/g;
/** The label of a link, if all brackets in it are escaped. */
const LINK_LABEL = /(?<!\\)\[(?:[^[\]\n]|(?<=\\)[[\]])*(?<!\\)\]\([a-z]+:/gi;

/**
 * Finds the backslashes that escape a bracket in a link label, or syntax which would otherwise have
 * applied.
 */
function escapesIn(source: string): Set<number> {
  const found = new Set<number>();
  const candidates = [...source.matchAll(ESCAPES)];
  if (candidates.length === 0) {
    return found;
  }
  for (const label of source.matchAll(LINK_LABEL)) {
    for (const { index } of label[0].matchAll(/\\[[\]]/g)) {
      found.add(label.index + index);
    }
  }
  const reader = new Parser(source.replace(ESCAPES, ""), new Set());
  const shown = reader.read().shown;
  let removed = 0;
  let next = 0;
  for (const { index, 0: run } of candidates) {
    const bare = index - removed;
    removed += run.length;
    while ((shown[next]?.to ?? Number.POSITIVE_INFINITY) <= bare) {
      next++;
    }
    const worked = bare < (shown[next]?.from ?? Number.POSITIVE_INFINITY);
    // `C:\*` is a path.
    if (
      worked &&
      run.length % 2 === 1 &&
      !/(?:^|[^A-Za-z])[A-Za-z]:$/.test(source.slice(Math.max(0, index - 3), index))
    ) {
      found.add(index + run.length - 1);
    }
  }
  return found;
}

type Leaf = Range &
  (
    | { readonly kind: "text" | "break" }
    | { readonly kind: "code"; readonly parts: readonly Range[] }
    | { readonly kind: "link"; readonly href: string; readonly label: Node }
  );

class Parser {
  readonly #source: string;
  /** Backslashes and escape markers that are not shown. */
  readonly #escapes: Set<number>;
  /** By offset. */
  readonly #codeSpans = new Map<number, CodeSpan>();
  /** The addresses that become links. */
  readonly #addresses: Range[] = [];
  readonly #shown: Range[] = [];
  readonly #marks: Marks[] = [];
  readonly #parts: Part[] = [];

  constructor(source: string, escapes: Set<number>) {
    this.#source = source;
    this.#escapes = escapes;
    for (const { index } of source.matchAll(ESCAPED)) {
      escapes.add(index);
    }
    for (const span of tokenize(source)) {
      if (span.kind === "code") {
        this.#codeSpans.set(span.from, span);
        for (let at = span.from; at < span.to; at++) {
          escapes.delete(at);
        }
      } else if (safeHref(this.#cut(span)) !== null) {
        this.#addresses.push(span);
      }
    }
  }

  read(): ParsedText {
    const blocks = this.#blocks(this.#nodes());
    return { blocks, shown: this.#shown, marks: this.#marks, parts: this.#parts };
  }

  #nodes(): readonly Node[] {
    const source = this.#source;
    const masked = withMasks(maskCode(source, [...this.#codeSpans.values()]), [
      ...Array.from(this.#escapes, (at) => ({ from: at, to: at + 2 })),
      ...this.#addresses,
    ]);
    const { literal, rows } = linesOf(masked);
    const text = withMasks(
      LABELLED_LINK.test(source) ? masked : masked.replaceAll("[", "x"),
      literal.map((at) => ({ from: at, to: at + 1 })),
    ).replace(/^\uFEFF/, "x"); // The parser would drop the byte order mark and shift all offsets.
    const costly = rows + (text.match(COSTLY)?.length ?? 0);
    if (!HAS_MARKUP.test(text) || costly > MAX_COSTLY) {
      return plainLines(source);
    }
    return syntaxNodes(text, [...this.#codeSpans.values()]);
  }

  /** Leaves out the text before `start`. */
  #blocks(nodes: readonly Node[], start = 0): Block[] {
    const found: Block[] = [];
    let run: Leaf[] = [];
    const endRun = () => {
      const leaves = withoutBlankLines(run, this.#source);
      run = [];
      if (leaves.length > 0) {
        found.push({ kind: "paragraph", children: this.#inline(leaves) });
      }
    };
    for (const node of nodes) {
      switch (node.type) {
        case "codeFenced":
          endRun();
          found.push(this.#code(node));
          break;
        case "blockQuote":
          endRun();
          this.#addPart("quote", node);
          found.push({ kind: "quote", children: this.#blocks(node.children) });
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
          for (const leaf of this.#leaves(node)) {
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
      this.#marks.push({
        kind: "codeBlock",
        open: { from: fence.from, to: first.from + 1 },
        close: { from: last?.from ?? close.from, to: close.to },
      });
    }
    return { kind: "code", language: info ? this.#cut(info) : "", text: this.#show(parts) };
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
    const marker = this.#cut(prefix).trim();
    const last = nodes.findLast(({ type }) => !/^line(?:Ending|Prefix)/.test(type)) ?? prefix;
    this.#addPart("item", { from: prefix.from, to: last.to });
    this.#addPart("marker", prefix);
    const box = first?.type === "content" && CHECKBOX.exec(this.#cut(first));
    const start = box ? first.from + box[0].length : prefix.to;
    const blocks = this.#blocks(nodes, this.#source[start] === ITEM ? start + 1 : start);
    if (!box) {
      return { marker, children: blocks };
    }
    this.#addPart("checkbox", { from: first.from, to: first.from + "[ ]".length });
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
        this.#parts.push({ kind: "cell", from, to, align: align[column] });
      }
      if (node.type === "tableRow") {
        rows.push(cells.map((cell) => this.#cell(cell)));
      } else {
        node.children.forEach(visit);
      }
    };
    this.#addPart("table", table);
    visit(table);
    return { kind: "table", align, rows };
  }

  #cell(cell: Node): Inline[] {
    const content = cell.children.find(({ type }) => type === "tableContent");
    for (const { index } of this.#cut(cell).matchAll(/\\(?=\|)/g)) {
      this.#escapes.add(cell.from + index);
    }
    return content ? this.#inline(content.children.flatMap((node) => this.#leaves(node))) : [];
  }

  /** Flattens a node into inline leaves. Contiguous text is one leaf. */
  #leaves(node: Node): Leaf[] {
    const { from, to, type, children } = node;
    if (PREFIXES.has(type)) {
      return [];
    }
    if (type === "lineEnding") {
      return [{ kind: "break", from, to: from + 1 }];
    }
    if (type === "lineEndingBlank") {
      return [
        { kind: "text", from, to: to - 1 },
        { kind: "break", from: to - 1, to },
      ];
    }
    const code = type === "codeText" ? this.#codeSpans.get(from) : undefined;
    if (code) {
      return [{ kind: "code", from, to, parts: inlineContent(this.#source, code) }];
    }
    if (type === "link") {
      const link = this.#link(node);
      return [link ?? { kind: "text", from, to }];
    }
    return children.length > 0
      ? children.flatMap((child) => this.#leaves(child))
      : [{ kind: "text", from, to }];
  }

  /** Accepts only a link with a safe URL, a non-empty label and no other hidden content. */
  #link({ from, to, children }: Node): Leaf | null {
    const [label, resource] = children;
    const text = label?.children.find(({ type }) => type === "labelText");
    const address = resource?.children.find(({ type }) => type === "resourceDestination");
    const plain = resource?.children.every(({ type }) =>
      /^resource(Marker|Destination)$/.test(type),
    );
    const raw = address ? this.#cut(address) : "";
    const href = raw.startsWith("<") ? null : safeHref(raw);
    return text && plain && href !== null && this.#cut(text).trim() !== ""
      ? { kind: "link", from, to, href, label: text }
      : null;
  }

  #inline(leaves: readonly Leaf[], linked = false): Inline[] {
    const first = leaves[0]?.from ?? 0;
    const last = leaves.at(-1)?.to ?? 0;
    const addresses = linked
      ? []
      : this.#addresses.filter(({ from, to }) => from >= first && to <= last);
    const frames: Inline[][] = [[]];
    const mayHaveEmphasis = /[*_~]/.test(this.#source.slice(first, last));
    const emphases = mayHaveEmphasis ? emphasisIn(this.#outline(leaves, addresses), first) : [];
    const steps = [
      ...emphases.flatMap((emphasis) => {
        this.#marks.push(emphasis);
        return [
          { from: emphasis.open.from, to: emphasis.open.to, take: () => frames.push([]) },
          {
            from: emphasis.close.from,
            to: emphasis.close.to,
            take: () => {
              const children = frames.pop() ?? [];
              frames.at(-1)?.push({ kind: emphasis.kind, children });
            },
          },
        ];
      }),
      ...addresses.map(({ from, to }) => ({
        from,
        to,
        take: () => {
          const text = this.#show([{ from, to }]);
          const href = safeHref(text) ?? "";
          this.#addPart("address", { from, to });
          frames
            .at(-1)
            ?.push({ kind: "link", href, isBare: true, children: [{ kind: "text", text }] });
        },
      })),
    ].sort((a, b) => a.from - b.from);
    let next = 0;
    const write = (from: number, to: number) => {
      for (let at = from; at < to;) {
        while ((steps[next]?.from ?? to) < at) {
          next++; // Skips an address inside a link.
        }
        const step = steps[next];
        const end = Math.min(to, step?.from ?? to);
        append(frames.at(-1) ?? [], this.#show(this.#unescaped(at, end)));
        at = end;
        if (step && step.from < to) {
          step.take();
          at = step.to;
          next++;
        }
      }
    };
    for (const leaf of leaves) {
      switch (leaf.kind) {
        case "text":
          write(leaf.from, leaf.to);
          break;
        case "break":
          this.#show([leaf]);
          frames.at(-1)?.push({ kind: "break" });
          break;
        case "code":
          frames.at(-1)?.push({ kind: "code", text: this.#show(leaf.parts) });
          this.#around(leaf, leaf.parts[0]?.from, leaf.parts.at(-1)?.to);
          break;
        case "link": {
          const children = this.#inline(
            leaf.label.children.flatMap((node) => this.#leaves(node)),
            true,
          );
          frames.at(-1)?.push({ kind: "link", href: leaf.href, children });
          this.#around(leaf, leaf.label.from, leaf.label.to);
          break;
        }
      }
    }
    return frames[0] ?? [];
  }

  #around(whole: Range & Pick<Marks, "kind">, from = whole.to, to = whole.to): void {
    const open = { from: whole.from, to: from };
    this.#marks.push({ kind: whole.kind, open, close: { from: to, to: whole.to } });
  }

  #addPart(kind: Part["kind"], { from, to }: Range): void {
    this.#parts.push({ kind, from, to });
  }

  /** Returns the text to scan for emphasis, with all non-text masked. */
  #outline(leaves: readonly Leaf[], addresses: readonly Range[]): string {
    const first = leaves[0]?.from ?? 0;
    const outline = new Array<string>((leaves.at(-1)?.to ?? 0) - first).fill(" ");
    for (const leaf of leaves) {
      for (let at = leaf.from; at < leaf.to; at++) {
        outline[at - first] =
          leaf.kind === "text" || leaf.kind === "break" ? (this.#source[at] ?? "") : PLACEHOLDER;
      }
    }
    for (const { from, to } of addresses) {
      outline.fill(PLACEHOLDER, from - first, to - first);
    }
    for (const at of this.#escapes) {
      if (at >= first && at - first < outline.length) {
        outline.fill(PLACEHOLDER, at - first, at - first + 2);
      }
    }
    return outline.join("");
  }

  #unescaped(from: number, to: number): readonly Range[] {
    const parts: Range[] = [];
    let begin = from;
    for (let at = from; at < to && this.#escapes.size > 0; at++) {
      if (this.#escapes.has(at)) {
        parts.push({ from: begin, to: at });
        begin = at + 1;
      }
    }
    return [...parts, { from: begin, to }].filter((part) => part.from < part.to);
  }

  #show(parts: readonly Range[]): string {
    let text = "";
    for (const { from, to } of parts) {
      this.#shown.push({ from, to });
      text += this.#source.slice(from, to);
    }
    return text;
  }

  #cut({ from, to }: Range): string {
    return this.#source.slice(from, to);
  }
}

/** Token types that belong to the enclosing quote or list rather than to the line. */
const PREFIXES = new Set(["blockQuotePrefix", "listItemIndent", "listItemPrefix"]);
const CODE = new Set(["codeFlowValue", "lineEnding"]);
const CELL = new Set(["tableHeader", "tableData", "tableDelimiter"]);
const EMPTY_LABEL: Block = { kind: "paragraph", children: [] };

/** A line break is one character, even if its token includes the next line's prefix. */
function visible({ type, from, to }: Node): Range {
  return { from, to: type === "lineEnding" ? from + 1 : to };
}

/** Matches code, labelled links, lists, quotes and tables. Most messages have none. */
const HAS_MARKUP =
  /`|\]\(|^[ \t]*(?:[-*>]|\d{1,9}[.)])(?:[ \t]|$)|^[ \t]*(?:[|:][ \t]*:?)?-[-:| \t]*$/m;
/**
 * Matches constructs that are slow to parse. A text with too many skips the parser, to avoid
 * dropped frames.
 */
const COSTLY = /^[ \t]*(?:[-*>]|\d{1,9}[.)])(?=\s)|`+|\]\(/gm;
const MAX_COSTLY = 240;
const LABELLED_LINK = /\]\([ \t\n]*(?:https?|mailto|tel):/i;

/** A fast path that returns what the parser would for a text without such syntax. */
function plainLines(source: string): readonly Node[] {
  const nodes: Node[] = [];
  let from = 0;
  for (const line of source.split("\n")) {
    const to = from + line.length;
    nodes.push({ type: "data", from, to, children: [] });
    nodes.push({ type: "lineEnding", from: to, to: to + 1, children: [] });
    from = to + 1;
  }
  return nodes.slice(0, -1);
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

function append(nodes: Inline[], text: string): void {
  const last = nodes.at(-1);
  if (last?.kind === "text") {
    nodes[nodes.length - 1] = { kind: "text", text: last.text + text };
  } else if (text !== "") {
    nodes.push({ kind: "text", text });
  }
}
