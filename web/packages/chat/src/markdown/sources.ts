interface SourceText {
  readonly whole: string;
  /** The visible part of a collapsed text. */
  readonly shown: string;
  readonly isNote: boolean;
}

/** The Markdown source of each rendered text, for copying. */
export const sources = new WeakMap<Element, SourceText>();
