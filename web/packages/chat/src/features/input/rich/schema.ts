import { hueOf } from "@kodama/ui";
import { type DOMOutputSpec, type Node, Schema } from "prosemirror-model";
import { tableNodes } from "prosemirror-tables";
import { safeHref } from "../../../markdown/links";

/** A mention, a channel link or a custom emoji. */
export interface Chip {
  readonly kind: "mention" | "channel" | "emoji";
  /** Its Markdown. */
  readonly source: string;
  readonly label: string;
  readonly userId?: string | undefined;
  readonly imageUrl?: string | undefined;
}

/** Makes a paste use the Markdown on the clipboard instead of the HTML. */
const AS_TYPED = { "data-as-typed": "" };

const { table, table_row, table_cell } = tableNodes({
  tableGroup: "block",
  cellContent: "paragraph",
  cellAttributes: {
    align: {
      default: "none",
      setDOMAttr: (value, dom) => Object.assign(dom, { "data-align": value }),
    },
  },
});

/**
 * The document of the editor, which has what the Markdown of messages can express. Each line is a
 * paragraph. The parse rules read pasted HTML, and elements that the browser creates while editing.
 */
export const schema = new Schema({
  nodes: {
    doc: { content: "block+" },
    paragraph: {
      group: "block",
      content: "inline*",
      parseDOM: [{ tag: "p, h1, h2, h3, h4, h5, h6" }],
      toDOM: () => ["p", AS_TYPED, 0],
    },
    code_block: {
      group: "block",
      content: "text*",
      marks: "",
      code: true,
      defining: true,
      attrs: { language: { default: "" } },
      parseDOM: [{ tag: "pre", preserveWhitespace: "full", getAttrs: languageOf }],
      toDOM: ({ attrs }) => [
        "pre",
        { ...AS_TYPED, "data-language": attrs["language"] || null, spellcheck: "false" },
        ["code", 0],
      ],
    },
    quote: {
      group: "block",
      content: "block+",
      defining: true,
      parseDOM: [{ tag: "blockquote" }],
      toDOM: () => ["blockquote", 0],
    },
    bullet_list: {
      group: "block list",
      content: "item+",
      attrs: { marker: { default: "-" } },
      parseDOM: [{ tag: "ul" }],
      toDOM: ({ attrs }) => ["ul", { "data-marker": attrs["marker"] }, 0],
    },
    ordered_list: {
      group: "block list",
      content: "item+",
      /** The marker of the first item, such as `1.` or `007)`. */
      attrs: { marker: { default: "1." } },
      parseDOM: [{ tag: "ol", getAttrs: (list) => ({ marker: `${startOf(list)}.` }) }],
      toDOM: ({ attrs }) => ["ol", { start: Number.parseInt(attrs["marker"], 10) }, 0],
    },
    item: {
      content: "paragraph block*",
      defining: true,
      /** `marker` is set if it does not follow from the previous item. `checked` is null without a checkbox. */
      attrs: { marker: { default: null }, checked: { default: null } },
      parseDOM: [{ tag: "li", getAttrs: (item) => ({ checked: checkboxOf(item) }) }],
      toDOM: ({ attrs: { checked } }) => (checked === null ? ["li", 0] : taskDom(checked)),
    },
    table,
    table_row: { ...table_row, content: "table_cell+" },
    table_cell: { ...table_cell, parseDOM: [{ tag: "td, th", getAttrs: spansOf }] },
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
    link: {
      attrs: { href: {} },
      inclusive: false,
      parseDOM: [{ tag: "a[href]", getAttrs: hrefOf }],
      toDOM: ({ attrs: { href } }) => ["a", { href, title: href }, 0],
    },
    emphasis: {
      parseDOM: [
        { tag: "i, em" },
        { style: "font-style=italic" },
        { style: "font-style=normal", clearMark: ({ type }) => type.name === "emphasis" },
      ],
      toDOM: () => ["em", 0],
    },
    strong: {
      parseDOM: [
        // Google Docs wraps everything in a `b` of normal weight.
        { tag: "b, strong", getAttrs: ({ style }) => style.fontWeight !== "normal" && null },
        { style: "font-weight=400", clearMark: ({ type }) => type.name === "strong" },
        { style: "font-weight", getAttrs: (weight) => /^(?:bold|[6-9]00)/.test(weight) && null },
      ],
      toDOM: () => ["strong", 0],
    },
    strike: {
      parseDOM: [
        { tag: "s, del, strike" },
        ...["text-decoration", "text-decoration-line"].map((style) => ({
          style,
          getAttrs: (value: string) => value.includes("line-through") && null,
        })),
      ],
      toDOM: () => ["s", 0],
    },
    code: {
      code: true,
      parseDOM: [{ tag: "code, kbd, samp, tt" }],
      toDOM: () => ["code", { spellcheck: "false" }, 0],
    },
    /** An address that recipients see as a link. It needs no syntax. */
    autolink: {
      inclusive: false,
      toDOM: () => ["a", { spellcheck: "false" }, 0],
    },
    /** Text that must not become formatting. It gets backslashes where it otherwise would. */
    literal: {
      inclusive: false,
      toDOM: () => ["span", 0],
    },
  },
});

export const { nodes, marks } = schema;

export function isList({ type }: Node): boolean {
  return type.isInGroup("list");
}

/** Returns the marker of each item of a list. */
export function markersOf(list: Node): readonly string[] {
  let previous: string | undefined;
  return list.children.map(({ attrs }) => {
    const marker: string =
      attrs["marker"] ?? (previous ? nextMarker(previous) : list.attrs["marker"]);
    previous = marker;
    return marker;
  });
}

export function nextMarker(marker: string): string {
  return marker.replace(/\d+/, (number) => String(Math.min(Number(number) + 1, 999_999_999)));
}

function chipDom({ kind, source, label, userId, imageUrl }: Chip): DOMOutputSpec {
  const color = userId ? { "data-person": "", style: `--hue: ${hueOf(userId)}` } : {};
  return [
    "span",
    { [`data-${kind}`]: "", dir: "auto", title: kind === "channel" ? null : source, ...color },
    imageUrl ? ["img", { src: imageUrl, alt: label, draggable: "false" }] : label,
  ];
}

function taskDom(checked: boolean): DOMOutputSpec {
  const box = { type: "checkbox", checked: checked ? "" : null, tabindex: "-1" };
  return [
    "li",
    { "data-checked": String(checked) },
    ["span", { contenteditable: "false", "aria-hidden": "true" }, ["input", box]],
    ["div", 0],
  ];
}

function checkboxOf(item: HTMLElement): boolean | null {
  const box = item.querySelector("input[type=checkbox]");
  const state = item.getAttribute("aria-checked");
  return box?.closest("li") === item
    ? box.hasAttribute("checked")
    : state
      ? state === "true"
      : null;
}

function startOf(list: HTMLElement): string {
  return /^\d{1,8}$/.exec(list.getAttribute("start") ?? "")?.[0] ?? "1";
}

function languageOf(pre: HTMLElement): { readonly language: string } {
  const classes = `${pre.className} ${pre.firstElementChild?.className}`;
  return { language: /\b(?:lang|language)-(\w{1,32})\b/.exec(classes)?.[1] ?? "" };
}

/** A link that shows its own address stays text, which recipients see as a link. */
function hrefOf(link: HTMLElement): { readonly href: string } | false {
  const href = safeHref(link.getAttribute("href") ?? "");
  const label = link.textContent.trim();
  return href !== null && safeHref(label) !== href && `mailto:${label}` !== href && { href };
}

/** A larger span could make a small paste fill a huge table. */
const MAX_SPAN = 20;

function spansOf(cell: HTMLElement): { readonly colspan: number; readonly rowspan: number } {
  const span = (name: string) =>
    Math.max(1, Math.min(Number.parseInt(cell.getAttribute(name) ?? "", 10) || 1, MAX_SPAN));
  return { colspan: span("colspan"), rowspan: span("rowspan") };
}
