import { type EditorState, Selection, TextSelection, type Transaction } from "prosemirror-state";
import { EditorView } from "prosemirror-view";
import { sanitizeText } from "../../drafts/sanitize";
import { type ArrivedText, withArrived } from "../arrivedText";
import type { CaretContext, Field } from "../field";
import type { Names } from "../names";
import { readTransfer } from "../paste";
import { COPYING } from "./clipboard/copy";
import { type Paste, paste } from "./clipboard/paste";
import { redraw } from "./drawing/drawing";
import { codeBlockAt } from "./editing/codeBlocks";
import { continuesBlock, createState, retypedSyntax, shiftTab, tab } from "./editing/state";
import { marks } from "./schema";
import { write } from "./source/write";

export interface PasteNotice {
  readonly kind: NonNullable<Paste["notice"]>;
  readonly pasteAgain: (() => void) | undefined;
}

export interface EditorOwner {
  readonly isNote?: boolean | undefined;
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
  /** The state after the last paste outside a block. */
  #pasted: EditorState | undefined;
  /** The states around the last replacement that the user did not ask for. */
  #automatic: { readonly before: EditorState; readonly after: EditorState } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(element: HTMLElement, text: string, owner: EditorOwner) {
    this.element = element;
    this.#owner = owner;
    this.#text = text;
    this.view = new EditorView(
      { mount: element },
      {
        state: this.#stateOf(text),
        dispatchTransaction: (tr) => this.#show(this.view.state.apply(tr), tr.docChanged),
        ...COPYING,
        handleKeyDown: (_, event) => this.#revertAutomatic(event),
        handleTextInput: ({ state, dispatch, composing }, _from, _to, typed) => {
          const tr = composing ? undefined : retypedSyntax(state, typed);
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
          beforeinput: (_, event) => this.#insertLines(event) || this.#replaceLines(event),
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
      this.#arrived = { remote: text, base: write(this.view.state.doc).text };
    } else {
      this.#open(text);
    }
  }

  /** Draws the document again, for example after names have loaded. */
  refresh(): void {
    if (this.#text !== "") {
      this.view.dispatch(redraw(this.view.state));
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
    const { positions } = write(state.doc);
    const posOf = (offset: number) => positions[offset] ?? state.doc.content.size - 1;
    this.view.dispatch(
      state.tr.setSelection(TextSelection.create(state.doc, posOf(from), posOf(to))),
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
    const { state } = this.view;
    const { $head, empty } = state.selection;
    if (!empty || codeBlockAt(state) || marks.code.isInSet($head.nodeBefore?.marks ?? [])) {
      return undefined;
    }
    const text = state.doc.textBetween(0, $head.pos, "\n");
    return { text, caret: text.length };
  }

  insert(markdown: string, replaced = 0, isAutomatic = false): void {
    const before = this.view.state;
    this.run((state) => {
      const { from, to } = state.selection;
      let start = from;
      // A chip has one position for all its characters.
      while (start > 1 && state.doc.textBetween(start, from).length < replaced) {
        start--;
      }
      return state.tr.insertText(markdown, start, to).scrollIntoView();
    });
    this.#automatic = isAutomatic ? { before, after: this.view.state } : undefined;
  }

  usesKey(key: "Enter" | "Tab" | "Shift+Tab"): boolean {
    const state = this.readState();
    if (key !== "Enter") {
      return (key === "Tab" ? tab : shiftTab)(state);
    }
    // A pasted list is complete, so Enter sends it.
    return continuesBlock(state) && !isAt(state, this.#pasted);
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
    const drawing = {
      names: () => this.#owner.names(),
      // The first state is drawn before the view exists.
      isComposing: () => this.view?.composing === true,
    };
    return createState(text, drawing, this.#owner.isNote);
  }

  #open(text: string): void {
    this.#arrived = undefined;
    this.#show(this.#stateOf(text), false);
  }

  #show(state: EditorState, isChanged: boolean): void {
    this.view.updateState(state);
    if (isChanged) {
      const text = sanitizeText(withArrived(this.#arrived, write(state.doc).text));
      if (text !== this.#text) {
        this.#text = text;
        this.#owner.onChange(text);
      }
    }
    this.#owner.onUpdate(state, isChanged);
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
    this.#paste(paste(this.readState(), sanitizeText(text.replace(/\r\n?/g, "\n")), ""));
    return true;
  }

  /**
   * Text without a key press, as from an emoji picker, replaces a selection of several lines. Chromium
   * would keep the rows of a table as empty lines.
   */
  #replaceLines(event: InputEvent): boolean {
    if (event.inputType !== "insertText" || !event.data || getSelection()?.isCollapsed) {
      return false;
    }
    const { selection, tr } = this.readState();
    if (selection.$from.sameParent(selection.$to)) {
      return false;
    }
    event.preventDefault();
    this.view.dispatch(tr.insertText(event.data).scrollIntoView());
    return true;
  }

  /** Backspace directly after an automatic replacement restores the typed text. */
  #revertAutomatic({ key }: KeyboardEvent): boolean {
    const { before, after } = this.#automatic ?? {};
    if (key !== "Backspace" || !before || !isAt(this.view.state, after)) {
      return false;
    }
    this.#show(before, true);
    return true;
  }

  #toggleCheckbox({ target }: MouseEvent): boolean {
    const chip = target instanceof HTMLInputElement ? target.parentElement : null;
    if (chip) {
      const pos = this.view.posAtDOM(chip, 0);
      const isChecked = this.view.state.doc.nodeAt(pos)?.textContent !== "[ ]";
      this.run(({ tr }) => tr.insertText(isChecked ? "[ ]" : "[x]", pos, pos + 1));
    }
    return chip !== null;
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
      const { text, html } = readTransfer(data);
      this.#paste(paste(this.readState(), text, html));
    }
    return true;
  }

  #paste({ tr, notice, next }: Paste): void {
    const before = this.view.state;
    const after = before.apply(tr);
    this.#pasted = continuesBlock(before) ? undefined : after;
    this.#show(after, true);
    const pasteAgain = () => {
      this.view.updateState(before);
      this.#paste(next?.() ?? { tr });
      this.view.focus();
    };
    if (notice) {
      this.#owner.onPaste({ kind: notice, pasteAgain: next && pasteAgain });
    }
  }
}

/** Whether neither the text nor the caret has changed since an earlier state. */
function isAt({ doc, selection }: EditorState, earlier: EditorState | undefined): boolean {
  return doc === earlier?.doc && selection.eq(earlier.selection);
}
