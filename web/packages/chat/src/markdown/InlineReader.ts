import type { CodeSpan } from "./code";
import { emphasisIn, PLACEHOLDER } from "./emphasis";
import { safeHref } from "./links";
import { ESCAPED } from "./markers";
import { inlineContent } from "./mask";
import { type Node, PREFIXES } from "./syntaxNodes";
import { tokenize } from "./tokenize";
import type { Inline, Marks, Part, Range } from "./tree";

export type Leaf = Range &
  (
    | { readonly kind: "text" | "break" }
    | { readonly kind: "code"; readonly parts: readonly Range[] }
    | { readonly kind: "link"; readonly href: string; readonly label: Node }
  );

/** Reads the text, code, links and emphasis of a message, and records where they are in its source. */
export class InlineReader {
  readonly source: string;
  /** Backslashes and escape markers that are not shown. */
  readonly escapes: Set<number>;
  /** By offset. */
  readonly codeSpans = new Map<number, CodeSpan>();
  /** The addresses that become links. */
  readonly addresses: Range[] = [];
  readonly shown: Range[] = [];
  readonly marks: Marks[] = [];
  readonly parts: Part[] = [];

  constructor(source: string, escapes: Set<number>) {
    this.source = source;
    this.escapes = escapes;
    for (const { index } of source.matchAll(ESCAPED)) {
      escapes.add(index);
    }
    for (const span of tokenize(source)) {
      if (span.kind === "code") {
        this.codeSpans.set(span.from, span);
        for (let at = span.from; at < span.to; at++) {
          escapes.delete(at);
        }
      } else if (safeHref(this.cut(span)) !== null) {
        this.addresses.push(span);
      }
    }
  }

  /** Flattens a node into inline leaves. Contiguous text is one leaf. */
  leaves(node: Node): Leaf[] {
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
    const code = type === "codeText" ? this.codeSpans.get(from) : undefined;
    if (code) {
      return [{ kind: "code", from, to, parts: inlineContent(this.source, code) }];
    }
    if (type === "link") {
      const link = this.#link(node);
      return [link ?? { kind: "text", from, to }];
    }
    return children.length > 0
      ? children.flatMap((child) => this.leaves(child))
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
    const raw = address ? this.cut(address) : "";
    const href = raw.startsWith("<") ? null : safeHref(raw);
    return text && plain && href !== null && this.cut(text).trim() !== ""
      ? { kind: "link", from, to, href, label: text }
      : null;
  }

  inline(leaves: readonly Leaf[], linked = false): Inline[] {
    const first = leaves[0]?.from ?? 0;
    const last = leaves.at(-1)?.to ?? 0;
    const addresses = linked
      ? []
      : this.addresses.filter(({ from, to }) => from >= first && to <= last);
    const frames: Inline[][] = [[]];
    const mayHaveEmphasis = /[*_~]/.test(this.source.slice(first, last));
    const emphases = mayHaveEmphasis ? emphasisIn(this.#outline(leaves, addresses), first) : [];
    const steps = [
      ...emphases.flatMap((emphasis) => {
        this.marks.push(emphasis);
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
          const text = this.show([{ from, to }]);
          const href = safeHref(text) ?? "";
          this.addPart("address", { from, to });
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
        append(frames.at(-1) ?? [], this.show(this.#unescaped(at, end)));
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
          this.show([leaf]);
          frames.at(-1)?.push({ kind: "break" });
          break;
        case "code":
          frames.at(-1)?.push({ kind: "code", text: this.show(leaf.parts) });
          this.#around(leaf, leaf.parts[0]?.from, leaf.parts.at(-1)?.to);
          break;
        case "link": {
          const children = this.inline(
            leaf.label.children.flatMap((node) => this.leaves(node)),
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
    this.marks.push({ kind: whole.kind, open, close: { from: to, to: whole.to } });
  }

  addPart(kind: Part["kind"], { from, to }: Range): void {
    this.parts.push({ kind, from, to });
  }

  /** Returns the text to scan for emphasis, with all non-text masked. */
  #outline(leaves: readonly Leaf[], addresses: readonly Range[]): string {
    const first = leaves[0]?.from ?? 0;
    const outline = new Array<string>((leaves.at(-1)?.to ?? 0) - first).fill(" ");
    for (const leaf of leaves) {
      for (let at = leaf.from; at < leaf.to; at++) {
        outline[at - first] =
          leaf.kind === "text" || leaf.kind === "break" ? (this.source[at] ?? "") : PLACEHOLDER;
      }
    }
    for (const { from, to } of addresses) {
      outline.fill(PLACEHOLDER, from - first, to - first);
    }
    for (const at of this.escapes) {
      if (at >= first && at - first < outline.length) {
        outline.fill(PLACEHOLDER, at - first, at - first + 2);
      }
    }
    return outline.join("");
  }

  #unescaped(from: number, to: number): readonly Range[] {
    const parts: Range[] = [];
    let begin = from;
    for (let at = from; at < to && this.escapes.size > 0; at++) {
      if (this.escapes.has(at)) {
        parts.push({ from: begin, to: at });
        begin = at + 1;
      }
    }
    return [...parts, { from: begin, to }].filter((part) => part.from < part.to);
  }

  show(parts: readonly Range[]): string {
    let text = "";
    for (const { from, to } of parts) {
      this.shown.push({ from, to });
      text += this.source.slice(from, to);
    }
    return text;
  }

  cut({ from, to }: Range): string {
    return this.source.slice(from, to);
  }
}

function append(nodes: Inline[], text: string): void {
  const last = nodes.at(-1);
  if (last?.kind === "text") {
    nodes[nodes.length - 1] = { kind: "text", text: last.text + text };
  } else if (text !== "") {
    nodes.push({ kind: "text", text });
  }
}
