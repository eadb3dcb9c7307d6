import type { Node, ResolvedPos } from "prosemirror-model";
import {
  type Command,
  type EditorState,
  Plugin,
  PluginKey,
  Selection,
  TextSelection,
  type Transaction,
} from "prosemirror-state";
import { Transform } from "prosemirror-transform";
import { parseWithSource } from "../../../../markdown/parse";
import type { Names } from "../../names";
import { marks, nodes, schema } from "../schema";
import { continuesProse } from "./prose";
import { reconcile, replaceDifference } from "./reconcile";
import { toDocument } from "./toDocument";
import { toMarkdown } from "./toMarkdown";

/** A document and the position of its caret. */
interface Snapshot {
  readonly doc: Node;
  readonly caret: number;
}

/** The last document that was checked against the parser. */
interface Checked extends Snapshot {
  readonly markdown: string;
  /** The offset of the caret in `markdown`, if it is known. */
  readonly caretOffset?: number | undefined;
  /** The text with which the editor opened. It stays byte for byte while its document does. */
  readonly opened: { readonly doc: Node; readonly markdown: string };
  /**
   * The document before conversion, while the user keeps typing. More text can take a conversion
   * back: `_private_` is italic, but `_private_var` is not.
   */
  readonly typed?: Snapshot | undefined;
  /** Whether a mention at the caret stayed text. It becomes a chip when the caret leaves it. */
  readonly hasOpenMention?: boolean;
  /** Builds the transaction for Backspace after a conversion. */
  readonly revert?: ((state: EditorState) => Transaction) | undefined;
}

/** What a transaction tells the conversion. */
export interface ConversionHint {
  /** Set by a command that replaces typed text. Null if the user has chosen the replacement. */
  readonly revert?: Snapshot | null;
  readonly isPaste?: boolean;
  /** The unconverted document, if the transaction continues it with more than text. */
  readonly typed?: Snapshot;
}

export interface ConversionOptions {
  readonly names: () => Names;
  /** The document is not changed while an input method composes text in it. */
  readonly isComposing: () => boolean;
}

const key = new PluginKey<Checked>("conversion");
const HINT = "conversionHint";

/** A mention that ends at the caret. */
const TYPED_MENTION = /[@＠][\p{L}\p{N}\p{M}._-]*$/u;

/**
 * Keeps the document equal to what recipients would see. After each change it is serialized and parsed
 * again, and any difference is applied to it. That converts typed Markdown, and removes formatting that
 * Markdown cannot express.
 */
export function conversion(markdown: string, options: ConversionOptions): Plugin<Checked> {
  return new Plugin<Checked>({
    key,
    state: {
      init: (_, { doc, selection }) => ({
        doc,
        caret: selection.head,
        markdown,
        opened: { doc, markdown },
      }),
      apply(tr, checked) {
        const hasMoved =
          tr.doc === checked.doc && (tr.selection.head !== checked.caret || tr.storedMarksSet);
        const moved = () => ({
          ...checked,
          caret: tr.selection.head,
          caretOffset: undefined,
          typed: undefined,
          revert: undefined,
        });
        return tr.getMeta(key) ?? (hasMoved ? moved() : checked);
      },
    },
    appendTransaction(transactions, _, state) {
      const hint: ConversionHint | undefined = transactions[0]?.getMeta(HINT);
      const { hasOpenMention } = checkedOf(state);
      const isDue =
        hint || transactions.some((tr) => tr.docChanged || (hasOpenMention && tr.selectionSet));
      const isDone = transactions.some((tr) => tr.getMeta(key) || tr.getMeta("composition"));
      if (!isDue || isDone || options.isComposing()) {
        return null;
      }
      const continued = hint ? undefined : withProse(checkedOf(state), state);
      return continued ? state.tr.setMeta(key, continued) : check(state, options.names(), hint);
    },
  });
}

/** Builds the document for a stored text. The caret's line survives if it is a blank one at the end. */
export function openMarkdown(markdown: string, names: Names): Node {
  const source = markdown.replace(/\r\n?/g, "\n");
  const doc = toDocument({ source, parsed: parseWithSource(source) }, names);
  const hasBlankLine = source.trim() !== "" && source.slice(source.trimEnd().length).includes("\n");
  return hasBlankLine ? doc.copy(doc.content.addToEnd(nodes.paragraph.create())) : doc;
}

/** Returns the text to store and send. */
export function markdownOf(state: EditorState): string {
  const checked = checkedOf(state);
  const known = state.doc === checked.doc ? checked : withProse(checked, state);
  return (known ?? serialize(typedWith(checked, state) ?? snapshotOf(state))).markdown;
}

/** Has the document checked after this transaction, even if that changes nothing. */
export function withHint(tr: Transaction, hint: ConversionHint = {}): Transaction {
  return tr.setMeta(HINT, hint);
}

export function snapshotOf({ doc, selection }: EditorState | Transaction): Snapshot {
  return { doc, caret: selection.head };
}

/** Whether the last change converted text in a way that `revertConversion` reverts. */
export function wasConverted(state: EditorState): boolean {
  return checkedOf(state).revert !== undefined && state.doc === checkedOf(state).doc;
}

export const revertConversion: Command = (state, dispatch) => {
  const { revert } = checkedOf(state);
  if (!revert || !wasConverted(state) || !state.selection.empty) {
    return false;
  }
  dispatch?.(revert(state).scrollIntoView());
  return true;
};

/** Starts the next line of a table that the user is typing as Markdown. */
export const continueTypedTable: Command = (state, dispatch) => {
  const checked = checkedOf(state);
  const { typed } = checked;
  const isInCell = ({ doc, caret }: Snapshot) =>
    doc.resolve(caret).node(-1).type === nodes.table_cell;
  if (!typed || state.doc !== checked.doc || !isInCell(checked) || isInCell(typed)) {
    return false;
  }
  const { $head } = state.selection;
  const end = $head.after($head.depth - 3);
  const tr = state.tr.insert(end, nodes.paragraph.create());
  tr.setSelection(Selection.near(tr.doc.resolve(end)));
  const next = { doc: new Transform(typed.doc).split(typed.caret).doc, caret: typed.caret + 2 };
  dispatch?.(withHint(tr.scrollIntoView(), { typed: next }));
  return true;
};

function checkedOf(state: EditorState): Checked {
  return key.getState(state) as Checked;
}

function check(state: EditorState, names: Names, hint: ConversionHint = {}): Transaction {
  const previous = checkedOf(state);
  const { tr } = state;
  const current = snapshotOf(state);
  if (state.doc.eq(previous.opened.doc) && state.doc.textContent !== "") {
    const { markdown } = previous.opened;
    reconcile(tr, openMarkdown(markdown, names)); // Names may have loaded.
    return tr.setMeta(key, { ...snapshotOf(tr), markdown, opened: { doc: tr.doc, markdown } });
  }
  const isTyping = !hint.isPaste && hint.revert === undefined;
  const typed = hint.typed ?? (isTyping ? typedWith(previous, state) : undefined);
  const { markdown, reading, offsets } = serialize(typed ?? current);
  const lastOffset = offsets[(typed ?? current).caret - 1];
  reconcile(tr, toDocument(reading, names), hint.isPaste);
  const hidesSyntax = tr.docChanged && lengthOf(tr.doc) < lengthOf(state.doc);
  if (hidesSyntax) {
    tr.setStoredMarks(state.storedMarks ?? state.selection.$head.marks());
  }
  const addsChip = isTyping && tr.doc.content.size < state.doc.content.size;
  const original = hint.revert === undefined && (hidesSyntax || addsChip) ? current : hint.revert;
  const revert =
    state.doc === previous.doc
      ? previous.revert
      : original
        ? reverting(original, previous, names)
        : undefined;
  return tr.setMeta(key, {
    ...snapshotOf(tr),
    markdown,
    caretOffset: tr.docChanged || lastOffset === undefined ? undefined : lastOffset + 1,
    opened: previous.opened,
    hasOpenMention: reading.mentionAt !== undefined,
    typed: typed ?? (hidesSyntax && isTyping ? current : undefined),
    revert,
  } satisfies Checked);
}

/**
 * Restores the text as it was typed, and marks it as literal. No backslash prevents a mention or another
 * backslash, so reverting those removes the last key instead.
 */
function reverting(original: Snapshot, { doc, caret }: Snapshot, names: Names) {
  return (state: EditorState): Transaction => {
    const { tr } = state;
    const { from, to } = replaceDifference(tr, original.doc);
    tr.addMark(from, to, marks.literal.create());
    const size = tr.doc.content.size;
    tr.setSelection(TextSelection.create(tr.doc, original.caret));
    reconcile(tr, toDocument(serialize(snapshotOf(tr)).reading, names));
    if (tr.doc.content.size !== size) {
      replaceDifference(tr, doc);
      tr.setSelection(Selection.near(tr.doc.resolve(caret)));
    }
    return tr;
  };
}

function serialize({ doc, caret }: Snapshot) {
  const mention = TYPED_MENTION.exec(doc.resolve(caret).nodeBefore?.text?.slice(-64) ?? "");
  return toMarkdown(doc, mention ? caret - mention[0].length : undefined);
}

/** Returns the text that was typed at the caret since the last check, if nothing else has changed. */
function textTypedSince({ doc, caret }: Snapshot, state: EditorState): string | undefined {
  const { $head, empty } = state.selection;
  const length = state.doc.content.size - doc.content.size;
  if (!empty || length < 0 || length > $head.parentOffset || $head.pos !== caret + length) {
    return undefined;
  }
  const text = state.doc.textBetween(caret, $head.pos, "", "");
  const isInsertion =
    text.length === length && new Transform(state.doc).delete(caret, $head.pos).doc.eq(doc);
  return isInsertion ? text : undefined;
}

/** Returns the unconverted document with the text that was typed since. */
function typedWith(checked: Checked, state: EditorState): Snapshot | undefined {
  const { typed } = checked;
  const text = typed && textTypedSince(checked, state);
  if (!typed || text === undefined) {
    return undefined;
  }
  const added = text === "" ? [] : schema.text(text, typed.doc.resolve(typed.caret).marks());
  return {
    doc: new Transform(typed.doc).insert(typed.caret, added).doc,
    caret: typed.caret + text.length,
  };
}

/** Adds ordinary words to the Markdown without parsing it, which is slow for a long formatted message. */
function withProse(checked: Checked, state: EditorState): Checked | undefined {
  const { doc, caret, markdown, caretOffset, opened, typed } = checked;
  const text = textTypedSince(checked, state);
  const $caret = doc.resolve(caret);
  if (
    !text ||
    caretOffset === undefined ||
    !continuesProse($caret, text) ||
    // A conversion can leave the two carets at different places.
    (typed && !hasSameNeighbors($caret, typed.doc.resolve(typed.caret))) ||
    Object.values(marks).some((mark) => state.doc.rangeHasMark(caret, caret + text.length, mark)) ||
    state.doc.eq(opened.doc)
  ) {
    return undefined;
  }
  return {
    ...snapshotOf(state),
    markdown: markdown.slice(0, caretOffset) + text + markdown.slice(caretOffset),
    caretOffset: caretOffset + text.length,
    opened,
    typed: typedWith(checked, state),
  };
}

/** The unconverted text before the caret can also contain syntax. */
function hasSameNeighbors($shown: ResolvedPos, $typed: ResolvedPos): boolean {
  const rest = ($pos: ResolvedPos) =>
    $pos.parent.textBetween($pos.parentOffset, $pos.parent.content.size);
  return (
    rest($shown) === rest($typed) &&
    !!$typed.nodeBefore?.text?.endsWith($shown.nodeBefore?.text ?? "")
  );
}

/** Counts the characters other than whitespace, with chips as their Markdown. */
function lengthOf(doc: Node): number {
  return doc.textBetween(0, doc.content.size).replace(/\s/g, "").length;
}
