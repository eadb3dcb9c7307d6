/** What a message's text means, as a tree. Nothing in it is ever HTML. */
export type Inline =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "break" }
  /** Of somebody; null is everybody. */
  | { readonly kind: "name"; readonly text: string; readonly userId: string | null }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "strong" | "emphasis" | "strike"; readonly children: readonly Inline[] }
  | {
      readonly kind: "link";
      readonly href: string;
      /** Whether the text is the address itself, not a label. */
      readonly isBare?: true;
      readonly children: readonly Inline[];
    };

export type Block =
  | { readonly kind: "paragraph"; readonly children: readonly Inline[] }
  | { readonly kind: "code"; readonly language: string; readonly text: string }
  | { readonly kind: "quote"; readonly children: readonly Block[] }
  | { readonly kind: "list"; readonly ordered: boolean; readonly items: readonly Item[] }
  | {
      readonly kind: "table";
      readonly align: readonly Align[];
      /** The first row is the head. */
      readonly rows: readonly (readonly (readonly Inline[])[])[];
    };

export interface Item {
  /** As it was typed: `-`, `2.`, `007)`. */
  readonly marker: string;
  readonly children: readonly Block[];
}

export type Align = "left" | "right" | "center" | "none";

/** A part of the text that was typed, from one offset to before another. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** Marks around something: what is selected with more beside it takes them along. */
export interface Marks {
  readonly open: Range;
  readonly close: Range;
}

/** What a message's text means, and where each part of it was typed. */
export interface ParsedText {
  readonly blocks: readonly Block[];
  /** What is shown, in its order. Anything between these is a mark. */
  readonly shown: readonly Range[];
  /** Marks that belong together, around what they mean. */
  readonly marks: readonly Marks[];
}
