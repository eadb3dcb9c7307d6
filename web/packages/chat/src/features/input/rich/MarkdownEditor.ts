import { type EditorState, Selection, TextSelection, type Transaction } from "prosemirror-state";
import { EditorView } from "prosemirror-view";
import { sanitizeText } from "../../drafts/sanitize";
import { type ArrivedText, withArrived } from "../arrivedText";
import type { CaretContext, Field } from "../field";
import type { Names } from "../names";
import { readTransfer, type Transferred } from "../paste";
import { isParsable } from "./clipboard/cleanHtml";
import { copiedText, pasteFormatted, pasteText } from "./clipboard/paste";
import { continuesBlock, indent, redundantSyntax, unindent } from "./editing/blocks";
import { createState } from "./editing/state";
import {
  markdownOf,
  openMarkdown,
  snapshotOf,
  wasConverted,
  withHint,
} from "./markdown/conversion";
import { marks, nodes } from "./schema";

/** The notice about the last paste. */
export type PasteNotice =
  { readonly kind: "formatted"; readonly asText: () => void } | { readonly kind: "tooComplex" };

export interface EditorOwner {
  names(): Names;
  onChange(markdown: string): void;
  onUpdate(state: EditorState, isTyped: boolean): void;
  onPaste(notice: PasteNotice): void;
}

/** ProseMirror needs 20 ms after a composition before it accepts changes to the composed text. */
const AFTER_COMPOSITION_MS = 30;

/** Connects a ProseMirror view to a Markdown text that its owner stores. */
export class MarkdownEditor implements Field {
  readonly element: HTMLElement;
  readonly view: EditorView;
  readonly #owner: EditorOwner;
  /** The text that the owner has. */
  #text: string;
  #arrived: ArrivedText | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(element: HTMLElement, text: string, owner: EditorOwner) {
    this.element = element;
    this.#owner = owner;
    this.#text = text;
    this.view = new EditorView(
      { mount: element },
      {
        state: this.#stateOf(text),
        dispatchTransaction: (tr) => this.#dispatch(tr),
        clipboardTextSerializer: copiedText,
        handleTextInput: ({ state, dispatch, composing }, _from, _to, typed) => {
          const tr = composing ? undefined : redundantSyntax(state, typed);
          if (tr) {
            dispatch(tr);
          }
          return tr !== undefined;
        },
        handleDOMEvents: {
          // ProseMirror would cancel these keys, which the page uses.
          keydown: (_, { key, altKey }) =>
            key === "Escape" ||
            (key.startsWith("Arrow") && (this.#text === "" || (altKey && /Up|Down/.test(key)))),
          focus: () => this.#restoreCaret(),
          beforeinput: (_, event) => this.#insertLines(event),
          compositionend: () => this.#afterComposition(),
          click: (_, event) => this.#toggleCheckbox(event),
          paste: (_, event) => this.#transfer(event, event.clipboardData),
          drop: (view, event) => !view.dragging && this.#drop(event),
        },
      },
    );
  }

  destroy(): void {
    clearTimeout(this.#timer);
    this.view.destroy();
  }

  /** Shows a text that the user did not type here. A composition is finished first. */
  setText(text: string): void {
    if (text === this.#text) {
      return;
    }
    this.#text = text;
    if (this.view.composing) {
      this.#arrived = { remote: text, base: markdownOf(this.view.state) };
    } else {
      this.#open(text);
    }
  }

  /** Checks the document again, for example after names have loaded. */
  refresh(): void {
    if (this.#text !== "") {
      this.view.dispatch(withHint(this.view.state.tr));
    }
  }

  setEditable(isEditable: boolean): void {
    if (this.view.editable !== isEditable) {
      this.view.setProps({ editable: () => isEditable });
    }
  }

  /** Selects what a range of the Markdown shows. */
  select(from: number, to: number): void {
    const { state } = this.view;
    const posOf = (offset: number) =>
      offset >= this.#text.length
        ? Selection.atEnd(state.doc).head
        : Math.min(
            Selection.atEnd(openMarkdown(this.#text.slice(0, offset), this.#owner.names())).head,
            state.doc.content.size,
          );
    const $from = state.doc.resolve(posOf(from));
    this.view.dispatch(
      state.tr.setSelection(TextSelection.between($from, state.doc.resolve(posOf(to)))),
    );
  }

  focus(): void {
    if (!this.view.hasFocus()) {
      // The caret of the previous room stays in its hidden pane, which the browser would lay out.
      getSelection()?.removeAllRanges();
    }
    this.view.focus();
  }

  context(): CaretContext | undefined {
    const { $head, empty } = this.view.state.selection;
    if (
      !empty ||
      $head.parent.type !== nodes.paragraph ||
      marks.code.isInSet($head.nodeBefore?.marks ?? [])
    ) {
      return undefined;
    }
    // A slash command is suggested only at the start of the message.
    const text =
      ($head.start() > 1 ? "\n" : "") + $head.parent.textBetween(0, $head.parentOffset, "", " ");
    return { text, caret: text.length };
  }

  insert(markdown: string, replaced = 0, isAutomatic = false): void {
    this.run((state) => {
      const { from, to } = state.selection;
      const tr = state.tr.insertText(markdown, from - replaced, to).scrollIntoView();
      return withHint(tr, { revert: isAutomatic ? snapshotOf(state) : null });
    });
  }

  usesKey(key: "Enter" | "Tab" | "Shift+Tab"): boolean {
    return { Enter: continuesBlock, Tab: indent, "Shift+Tab": unindent }[key](this.readState());
  }

  /**
   * Returns the state with the current selection, for input that is handled before ProseMirror sees
   * it. The browser reports a new selection in a later task, which can follow the input.
   */
  readState(): EditorState {
    document.dispatchEvent(new Event("selectionchange"));
    return this.view.state;
  }

  /** Makes a change for a button or a suggestion, which may interrupt a composition. */
  run(
    change: (state: EditorState, dispatch: (tr: Transaction) => void) => Transaction | boolean,
  ): void {
    const { view } = this;
    if (view.composing) {
      this.element.blur(); // Commits the text.
    }
    view.focus();
    const result = view.editable && change(view.state, view.dispatch);
    if (typeof result === "object") {
      view.dispatch(result);
    }
  }

  #stateOf(text: string): EditorState {
    return createState(text, {
      names: () => this.#owner.names(),
      isComposing: () => this.view.composing,
    });
  }

  #open(text: string): void {
    this.#arrived = undefined;
    this.view.updateState(this.#stateOf(text));
    this.#owner.onUpdate(this.view.state, false);
  }

  #dispatch(tr: Transaction): void {
    const state = this.view.state.apply(tr);
    this.view.updateState(state);
    if (tr.docChanged) {
      const text = sanitizeText(withArrived(this.#arrived, markdownOf(state)));
      if (text !== this.#text) {
        this.#text = text;
        this.#owner.onChange(text);
      }
    }
    this.#owner.onUpdate(state, tr.docChanged);
  }

  #afterComposition(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      if (!this.view.composing) {
        this.#arrived ? this.#open(this.#text) : this.refresh();
      }
    }, AFTER_COMPOSITION_MS);
  }

  /** A plain `focus()` puts the caret at the start, where the next key would be typed. */
  #restoreCaret(): void {
    if (getSelection()?.isCollapsed) {
      this.view.focus();
    }
  }

  /** Dictation and text expanders insert several lines at once. */
  #insertLines(event: InputEvent): boolean {
    const text = event.inputType === "insertText" ? event.data : null;
    if (!text || !/[\r\n]/.test(text)) {
      return false;
    }
    event.preventDefault();
    this.view.dispatch(pasteText(this.readState(), sanitizeText(text.replace(/\r\n?/g, "\n"))));
    return true;
  }

  #toggleCheckbox(event: MouseEvent): boolean {
    const item = event.target instanceof HTMLInputElement && event.target.closest("li");
    if (item) {
      const $item = this.view.state.doc.resolve(this.view.posAtDOM(item.lastChild as Node, 0));
      this.run(({ tr }) =>
        tr.setNodeAttribute($item.before(), "checked", !$item.parent.attrs["checked"]),
      );
    }
    return !!item;
  }

  /** Dropped files are left to the composer. */
  #drop(event: DragEvent): boolean {
    const place = this.view.posAtCoords({ left: event.clientX, top: event.clientY });
    if (place && !event.dataTransfer?.types.includes("Files")) {
      this.run(({ tr }) => tr.setSelection(Selection.near(tr.doc.resolve(place.pos))));
      this.#transfer(event, event.dataTransfer);
    }
    return true;
  }

  #transfer(event: Event, data: DataTransfer | null): boolean {
    event.preventDefault();
    if (data && this.view.editable) {
      this.#paste(readTransfer(data));
    }
    return true;
  }

  #paste({ text, html }: Transferred): void {
    const { view } = this;
    const before = this.readState();
    const isTooComplex = !isParsable(html);
    const formatted = pasteFormatted(before, text, isTooComplex ? "" : html, this.#owner.names());
    // A spreadsheet ends even one cell with a line break.
    const plain = /<table\b/i.test(html) ? text.replace(/\n$/, "") : text;
    if (formatted || plain !== "") {
      view.dispatch(formatted ?? pasteText(before, plain));
    }
    if (isTooComplex) {
      this.#owner.onPaste({ kind: "tooComplex" });
    } else if (formatted || wasConverted(view.state)) {
      const asText = () => {
        view.updateState(before);
        this.run((state) => pasteText(state, plain, true));
      };
      this.#owner.onPaste({ kind: "formatted", asText });
    }
  }
}
