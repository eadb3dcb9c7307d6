import { hueOf } from "@kodama/ui";
import { type DOMOutputSpec, type Mark, type MarkSpec, type Node, Schema } from "prosemirror-model";

/** A piece of Markdown that recipients see as something else, and that the caret passes in one step. */
export interface Chip {
  readonly kind: "mention" | "channel" | "emoji" | "checkbox" | "escape";
  /** Its Markdown. */
  readonly source: string;
  readonly label: string;
  readonly userId?: string | undefined;
  readonly imageUrl?: string | undefined;
}

/** A mark has no look of its own. The editor draws only the formatting that the parser finds. */
const unstyled = (name: string): MarkSpec => ({
  parseDOM: [{ tag: `span[data-mark=${name}]` }],
  toDOM: () => ["span", { "data-mark": name }, 0],
});

/** The document of the editor: the lines of the Markdown text, with its syntax. */
export const schema = new Schema({
  nodes: {
    doc: { content: "line+", attrs: { isNote: { default: false } } },
    line: {
      content: "inline*",
      /** Whether the line's block syntax comes from a command, and not from the user's keys. */
      attrs: { isManaged: { default: false } },
      parseDOM: [{ tag: "p" }],
      toDOM: () => ["p", 0],
    },
    chip: {
      group: "inline",
      inline: true,
      atom: true,
      selectable: false,
      attrs: {
        kind: {},
        source: {},
        label: {},
        userId: { default: null },
        imageUrl: { default: null },
      },
      leafText: ({ attrs }) => attrs["source"],
      toDOM: ({ attrs }) => chipDom(attrs as Chip),
    },
    text: { group: "inline" },
  },
  // From the outermost to the innermost.
  marks: {
    /** Groups the text of a table cell into one element. */
    cell: {
      attrs: { column: {}, align: {} },
      toDOM: ({ attrs }) => ["span", { "data-cell": attrs["align"] }, 0],
    },
    link: { toDOM: () => ["span", 0], attrs: { href: {} }, inclusive: false },
    emphasis: unstyled("emphasis"),
    strong: unstyled("strong"),
    strike: unstyled("strike"),
    code: unstyled("code"),
    /** The text of pasted HTML, until its syntax characters are escaped. */
    literal: unstyled("literal"),
  },
});

export const { nodes, marks } = schema;

/** The HTML element of each format. */
export const TAGS = { link: "a", emphasis: "em", strong: "strong", strike: "s", code: "code" };

/** Whether a mark is written as a pair of delimiters. */
export function isFormat({ type }: Mark): boolean {
  return type.name in TAGS;
}

/** Creates a line for each line of a text. */
export function linesOf(text: string, active: readonly Mark[] = []): Node[] {
  return text
    .split("\n")
    .map((line) => nodes.line.create(null, line === "" ? null : schema.text(line, active)));
}

function chipDom({ kind, source, label, userId, imageUrl }: Chip): DOMOutputSpec {
  if (kind === "checkbox") {
    const box = { type: "checkbox", checked: source === "[ ]" ? null : "", tabindex: "-1" };
    return ["span", { "aria-hidden": "true" }, ["input", box]];
  }
  const color = userId ? { "data-person": "", style: `--hue: ${hueOf(userId)}` } : {};
  const title = kind === "mention" || kind === "emoji" ? source : null;
  return [
    "span",
    { [`data-${kind}`]: "", dir: kind === "escape" ? null : "auto", title, ...color },
    imageUrl ? ["img", { src: imageUrl, alt: label, draggable: "false" }] : label,
  ];
}
