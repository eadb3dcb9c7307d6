/** The syntax tree of a message. It never contains HTML. */
export type Inline =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "break" }
  /** A mention. A null user ID means `@all`. */
  | { readonly kind: "name"; readonly text: string; readonly userId: string | null }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "strong" | "emphasis" | "strike"; readonly children: readonly Inline[] }
  | {
      readonly kind: "link";
      readonly href: string;
      /** Whether the text is the URL itself, not a label. */
      readonly isBare?: true;
      readonly children: readonly Inline[];
    };

export type Block =
  | { readonly kind: "paragraph"; readonly children: readonly Inline[] }
  /** Only a note has headings. */
  | { readonly kind: "heading"; readonly level: number; readonly children: readonly Inline[] }
  | { readonly kind: "code"; readonly language: string; readonly text: string }
  | { readonly kind: "quote"; readonly children: readonly Block[] }
  | { readonly kind: "list"; readonly ordered: boolean; readonly items: readonly Item[] }
  | {
      readonly kind: "table";
      readonly align: readonly Align[];
      /** The first row is the header. */
      readonly rows: readonly (readonly (readonly Inline[])[])[];
    };

export interface Item {
  /** The marker as typed: `-`, `2.`, `007)`. */
  readonly marker: string;
  readonly task?: Task;
  readonly children: readonly Block[];
}

/** The checkbox of a checklist item. */
export interface Task {
  readonly checked: boolean;
  /** The offset of the character between the brackets, in the source with LF line endings. */
  readonly at: number;
}

export type Align = "left" | "right" | "center" | "none";

/** A half-open range of the source text. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** A pair of delimiters. They are copied with a selection that extends beyond their content. */
export interface Marks {
  readonly kind: "strong" | "emphasis" | "strike" | "code" | "link" | "codeBlock";
  readonly open: Range;
  readonly close: Range;
}

/** The source of a structure that has no pair of delimiters. A cell includes its pipes. */
export interface Part extends Range {
  readonly kind:
    | "quote"
    | "item"
    | "marker"
    | "checkbox"
    | "table"
    | "cell"
    | "address"
    | "heading";
  /** For a cell. */
  readonly align?: Align | undefined;
}

/** The parse result: the syntax tree and its mapping to the source. */
export interface ParsedText {
  readonly blocks: readonly Block[];
  /** The visible source ranges, in order. Anything between them is syntax. */
  readonly shown: readonly Range[];
  /** The matching delimiter pairs. */
  readonly marks: readonly Marks[];
  /** An outer part precedes those that it contains. */
  readonly parts: readonly Part[];
}
