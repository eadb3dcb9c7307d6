import type { Mark, Node } from "prosemirror-model";
import { withMentions } from "../../../../markdown/mentions";
import { shortcodesIn } from "../../../../markdown/shortcodes";
import type { Block, Inline, Item, ParsedText } from "../../../../markdown/tree";
import { findMentions } from "../../../../markdown/usernames";
import { labelOf, type Names } from "../../names";
import { type Chip, marks, nextMarker, nodes, schema } from "../schema";
import { EMPTY_ITEM, EXTRA_ITEM, type Reading } from "./toMarkdown";

/** Builds the document that shows a text as its recipients see it. */
export function toDocument({ source, parsed, mentionAt }: Reading, names: Names): Node {
  const typedAt = mentionAt && [...source.slice(0, mentionAt)].length;
  const mentions = findMentions(source, (name) => names.mention(name) && name).filter(
    ({ from }) => from !== typedAt,
  );
  const blocks =
    mentions.length > 0 ? withMentions(parsed.blocks, source, mentions) : parsed.blocks;
  const content = new Builder(names, escapedIn(source, parsed)).blocks(blocks);
  return nodes.doc.create(null, content.length > 0 ? content : nodes.paragraph.create());
}

/** Returns the indexes of the visible characters that follow a hidden backslash. */
function escapedIn(source: string, { shown }: ParsedText): ReadonlySet<number> {
  const found = new Set<number>();
  let index = 0;
  let end = 0;
  for (const { from, to } of shown) {
    if (from > end && source[from - 1] === "\\") {
      found.add(index);
    }
    index += to - from;
    end = to;
  }
  return found;
}

/** A label that `channelLink` could have written. */
const CHANNEL_LABEL = /^#[^[\]\\`*~<>|@＠]+$/;

const PLACEHOLDER = new RegExp(`[${EMPTY_ITEM}${EXTRA_ITEM}]$`);

function startsWith([block]: readonly Block[], placeholder: string): boolean {
  const first = block?.kind === "paragraph" ? block.children[0] : undefined;
  return first?.kind === "text" && first.text === placeholder;
}

class Builder {
  readonly #names: Names;
  readonly #escaped: ReadonlySet<number>;
  /** The number of visible characters so far. The tree has them in the order of the source. */
  #index = 0;

  constructor(names: Names, escaped: ReadonlySet<number>) {
    this.#names = names;
    this.#escaped = escaped;
  }

  blocks(blocks: readonly Block[]): Node[] {
    return blocks.flatMap((block) => this.#block(block));
  }

  #block(block: Block): Node | Node[] {
    switch (block.kind) {
      case "paragraph":
        return this.#paragraphs(block.children).filter(
          (line) => !PLACEHOLDER.test(line.textContent),
        );
      case "code":
        this.#index += block.text.length;
        return nodes.code_block.create(block, block.text ? schema.text(block.text) : null);
      case "quote":
        return nodes.quote.createAndFill(null, this.blocks(block.children)) ?? [];
      case "list": {
        const items = block.items.flatMap((item, i) => this.#item(item, block.items[i - 1]));
        const type = block.ordered ? nodes.ordered_list : nodes.bullet_list;
        return items.length > 0 ? type.create({ marker: block.items[0]?.marker }, items) : [];
      }
      case "table": {
        const width = Math.max(...block.rows.map(({ length }) => length));
        const cellsOf = (row: readonly (readonly Inline[])[]) =>
          Array.from({ length: width }, (_, column) =>
            nodes.table_cell.create(
              { align: block.align[column] },
              this.#paragraphs(row[column] ?? []),
            ),
          );
        return nodes.table.create(
          null,
          block.rows.map((row) => nodes.table_row.create(null, cellsOf(row))),
        );
      }
    }
  }

  #item({ marker, task, children }: Item, previous: Item | undefined): Node | [] {
    const content = this.blocks(children);
    if (startsWith(children, EXTRA_ITEM)) {
      return [];
    }
    const follows =
      !previous ||
      startsWith(previous.children, EXTRA_ITEM) ||
      nextMarker(previous.marker) === marker;
    const attrs = { marker: follows ? null : marker, checked: task?.checked ?? null };
    const blank = startsWith(children, EMPTY_ITEM) ? [nodes.paragraph.create()] : [];
    return nodes.item.createAndFill(attrs, [...blank, ...content]) ?? [];
  }

  #paragraphs(children: readonly Inline[]): Node[] {
    const lines: Node[][] = [[]];
    this.#inline(children, [], lines);
    return lines.map((line) => nodes.paragraph.create(null, line));
  }

  #inline(children: readonly Inline[], active: readonly Mark[], lines: Node[][]): void {
    for (const node of children) {
      const chip = this.#chipOf(node);
      if (chip) {
        lines.at(-1)?.push(nodes.chip.create(chip, null, active));
      } else if (node.kind === "break") {
        this.#text("\n", active, lines);
      } else if (node.kind === "code") {
        this.#text(node.text, marks.code.create().addToSet(active), lines);
      } else if ("text" in node) {
        this.#textWithEmoji(node.text, active, lines);
      } else if (node.kind !== "link") {
        this.#inline(node.children, marks[node.kind].create().addToSet(active), lines);
      } else {
        const link = node.isBare ? marks.autolink.create() : marks.link.create(node);
        this.#inline(node.children, link.addToSet(active), lines);
      }
    }
  }

  #chipOf(node: Inline): Chip | undefined {
    if (node.kind === "name") {
      const who = this.#names.mention(node.userId ?? "") ?? {};
      this.#index += node.text.length;
      return {
        kind: "mention",
        source: node.text,
        label: labelOf(node.text, who),
        userId: who.userId,
      };
    }
    const [label, more] = node.kind === "link" ? node.children : [];
    if (node.kind !== "link" || more || label?.kind !== "text" || !CHANNEL_LABEL.test(label.text)) {
      return undefined;
    }
    const channel = this.#names.channel(node.href);
    this.#index += channel ? label.text.length : 0;
    const shown = channel?.name ? `#${channel.name}` : label.text;
    return channel && { kind: "channel", source: `[${label.text}](${node.href})`, label: shown };
  }

  #textWithEmoji(text: string, active: readonly Mark[], lines: Node[][]): void {
    let end = 0;
    for (const { from, to, name } of /[:：]/.test(text) ? shortcodesIn(text) : []) {
      const imageUrl = this.#names.emojiUrl(name);
      if (imageUrl) {
        const source = text.slice(from, to);
        this.#text(text.slice(end, from), active, lines);
        lines
          .at(-1)
          ?.push(
            nodes.chip.create({ kind: "emoji", source, label: source, imageUrl }, null, active),
          );
        this.#index += source.length;
        end = to;
      }
    }
    this.#text(text.slice(end), active, lines);
  }

  #text(text: string, active: readonly Mark[], lines: Node[][]): void {
    let start = 0;
    const add = (end: number, set: readonly Mark[]) => {
      if (start < end) {
        lines.at(-1)?.push(schema.text(text.slice(start, end), set));
      }
      start = end;
    };
    for (let at = 0; at < text.length; at++) {
      if (text[at] === "\n") {
        add(at, active);
        lines.push([]);
        start++;
      } else if (this.#escaped.has(this.#index + at)) {
        add(at, active);
        add(at + 1, marks.literal.create().addToSet(active));
      }
    }
    add(text.length, active);
    this.#index += text.length;
  }
}
