import { plainTextTest, type useParser } from "../../../markdown/parse";
import type { Range } from "../../../markdown/tree";
import { labelOf, type Names } from "../names";

type Parser = ReturnType<typeof useParser>;

const CHANNEL_LINK = /(?<!\\)\[(#[^[\]\n]+)]\((https?:[^\s()]+)\)/g;
/** A label ends where the name of a mention would. */
const CONTINUES_NAME = /^(?:[\w\p{sc=Latn}\p{M}]|[.-]\w)/u;

/**
 * Translates between Markdown and the text of the plain text area, which has display names instead of
 * usernames, and channel names instead of links. A label stands for its Markdown wherever it appears,
 * so that undo, cut and paste keep it.
 */
export class ReadableText {
  /** The Markdown of each label. */
  readonly #sources = new Map<string, string>();

  /** Returns the text to show for Markdown, or the Markdown itself if a label would be ambiguous. */
  show(markdown: string, names: Names, parser: Parser): string {
    const before = new Map(this.#sources);
    let shown = "";
    let end = 0;
    for (const { from, to, label } of labelsIn(markdown, names, parser)) {
      const source = markdown.slice(from, to);
      if (from >= end && label !== source && (this.#sources.get(label) ?? source) === source) {
        this.#sources.set(label, source);
        shown += markdown.slice(end, from) + label;
        end = to;
      }
    }
    shown += markdown.slice(end);
    if (this.markdownOf(shown) === markdown) {
      return shown;
    }
    this.#sources.clear();
    before.forEach((source, label) => void this.#sources.set(label, source));
    return markdown;
  }

  markdownOf(shown: string): string {
    const labels = [...this.#sources.keys()].sort((a, b) => b.length - a.length);
    const isPlain = plainTextTest(shown);
    let markdown = "";
    let end = 0;
    for (const { index } of labels.length > 0
      ? shown.matchAll(/(?<![\p{sc=Latn}\d[])[@#]/gu)
      : []) {
      const label = labels.find(
        (text) =>
          shown.startsWith(text, index) &&
          !CONTINUES_NAME.test(shown.slice(index + text.length, index + text.length + 2)),
      );
      if (label && index >= end && isPlain(index)) {
        markdown += shown.slice(end, index) + this.#sources.get(label);
        end = index + label.length;
      }
    }
    return markdown + shown.slice(end);
  }
}

function labelsIn(markdown: string, names: Names, parser: Parser) {
  const found: (Range & { readonly label: string })[] = [];
  const characters = [...markdown];
  const offsetOf = (index: number) => characters.slice(0, index).join("").length;
  for (const mention of parser?.findMentions(markdown, (name) => names.mention(name) && name) ??
    []) {
    const [from, to] = [offsetOf(mention.from), offsetOf(mention.to)];
    found.push({
      from,
      to,
      label: labelOf(markdown.slice(from, to), names.mention(mention.userId ?? "") ?? {}),
    });
  }
  const isPlain = plainTextTest(markdown);
  for (const { index, 0: link, 1: label = "", 2: href = "" } of markdown.matchAll(CHANNEL_LINK)) {
    if (parser?.safeHref(href) && names.channel(href) && isPlain(index)) {
      found.push({ from: index, to: index + link.length, label });
    }
  }
  return found.sort((a, b) => a.from - b.from);
}
