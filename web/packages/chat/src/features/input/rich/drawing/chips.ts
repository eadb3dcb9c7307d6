import type { Transaction } from "prosemirror-state";
import { ESCAPED } from "../../../../markdown/markers";
import { shortcodesIn } from "../../../../markdown/shortcodes";
import type { Range } from "../../../../markdown/tree";
import { findMentions } from "../../../../markdown/usernames";
import { labelOf, type Names } from "../../names";
import { type Chip, nodes, schema } from "../schema";
import { inDocument, type Source, write } from "../source/write";

/** A link that `channelLink` could have written. The groups are its label and its URL. */
const CHANNEL_LINK = /^\[(#[^[\]\\`*~<>|@＠]+)]\((.+)\)$/;

/** Exchanges text and chips until the chips are those that recipients see. The Markdown stays the same. */
export function updateChips(tr: Transaction, names: Names): void {
  const source = write(tr.doc);
  const missing = new Map(
    chipsIn(source, names).map((chip) => [source.positions[chip.from], chip]),
  );
  const { length: steps } = tr.steps;
  tr.doc.descendants((node, pos) => {
    const chip = missing.get(pos);
    if (chip && node.hasMarkup(nodes.chip, nodes.chip.create(chip).attrs, node.marks)) {
      missing.delete(pos);
    } else if (node.type === nodes.chip) {
      const at = tr.mapping.slice(steps).map(pos);
      tr.replaceWith(at, at + 1, schema.text(node.textContent, node.marks));
    }
  });
  const unchipped = write(tr.doc);
  for (const chip of [...missing.values()].sort((a, b) => b.from - a.from)) {
    const { from, to } = inDocument(unchipped, chip);
    const first = tr.doc.nodeAt(from);
    const isEdited = from < tr.selection.head && tr.selection.head < to;
    if (first?.isText && !isEdited && tr.doc.textBetween(from, to) === chip.source) {
      tr.replaceWith(from, to, nodes.chip.create(chip, null, first.marks));
    }
  }
}

function chipsIn(source: Source, names: Names): readonly (Chip & Range)[] {
  const { text, parsed } = source;
  const chips: (Chip & Range)[] = [];
  const add = (from: number, to: number, chip: Omit<Chip, "source">) =>
    chips.push({ ...chip, from, to, source: text.slice(from, to) });
  const mentions = findMentions(text, (name) => names.mention(name) && name);
  // Mentions count code points.
  const pairs = Array.from(text.matchAll(/[^\0-\uffff]/gu), ({ index }, before) => index - before);
  const offsetOf = (index: number) => index + pairs.filter((pair) => pair < index).length;
  for (const mention of mentions) {
    const [from, to] = [offsetOf(mention.from), offsetOf(mention.to)];
    const who = names.mention(mention.userId ?? "") ?? {};
    const label = labelOf(text.slice(from, to), who);
    add(from, to, { kind: "mention", label, userId: who.userId });
  }
  for (const { open, close } of parsed.marks) {
    const [, label = "", href] = CHANNEL_LINK.exec(text.slice(open.from, close.to)) ?? [];
    const channel = href && names.channel(href);
    if (channel) {
      add(open.from, close.to, {
        kind: "channel",
        label: channel.name ? `#${channel.name}` : label,
      });
    }
  }
  for (const { from, to, name } of shortcodesIn(text)) {
    const imageUrl = names.emojiUrl(name);
    if (imageUrl) {
      add(from, to, { kind: "emoji", label: text.slice(from, to), imageUrl });
    }
  }
  for (const { from, to } of parsed.parts.filter(({ kind }) => kind === "checkbox")) {
    add(from, to, { kind: "checkbox", label: "" });
  }
  for (const { index, 0: escaped } of text.matchAll(ESCAPED)) {
    if (!parsed.shown.some(({ from, to }) => from <= index && index < to)) {
      add(index, index + escaped.length, { kind: "escape", label: escaped.slice(1) });
    }
  }
  return chips;
}
