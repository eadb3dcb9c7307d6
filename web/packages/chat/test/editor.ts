import type { Node } from "prosemirror-model";
import { TextSelection } from "prosemirror-state";
import { onTestFinished } from "vitest";
import { roomIdOfLink } from "../src/features/channels/channelLinks";
import type { Names } from "../src/features/input/names";
import { type Format, toggleFormat } from "../src/features/input/rich/editing/formats";
import { MarkdownEditor, type PasteNotice } from "../src/features/input/rich/MarkdownEditor";

const USERS = { ann: "Ann Lee", anna: "Anna Berg", haru: "佐藤 はる" };

export const NAMES: Names = {
  mention: (name) =>
    name === "all"
      ? {}
      : name in USERS
        ? { userId: name, displayName: USERS[name as "ann"] }
        : undefined,
  channel: (href) => (roomIdOfLink(href) ? { name: "general" } : undefined),
  emojiUrl: (name) => (name === "acorn" ? "/acorn.png" : undefined),
};

/** jsdom has no layout, which ProseMirror reads to scroll. */
export function addLayoutStubs(): void {
  const box = () => new DOMRect();
  Object.assign(Range.prototype, { getClientRects: () => [], getBoundingClientRect: box });
  document.elementFromPoint = () => null;
}

/** An editor that a test drives as a user would. */
export class TestEditor {
  readonly editor: MarkdownEditor;
  /** What would be stored and sent. */
  text: string;
  notice: PasteNotice | undefined;

  constructor(text = "") {
    addLayoutStubs();
    this.text = text;
    this.editor = new MarkdownEditor(document.createElement("div"), text, {
      names: () => NAMES,
      onChange: (changed) => {
        this.text = changed;
      },
      onUpdate: () => undefined,
      onPaste: (notice) => {
        this.notice = notice;
      },
    });
    onTestFinished(() => this.editor.destroy());
  }

  get doc(): Node {
    return this.editor.view.state.doc;
  }

  /** Toggles a format, as its shortcut does. */
  format(format: Format): this {
    this.editor.run(toggleFormat(format));
    return this;
  }

  /** Returns the clipboard after copying the selection. */
  copy(): { text: string; html: string } {
    const { view } = this.editor;
    const { text, dom } = view.serializeForClipboard(view.state.selection.content());
    return { text, html: dom.innerHTML };
  }

  /** Selects the action of the notice about the last paste. */
  pasteAgain(): this {
    this.notice?.pasteAgain?.();
    return this;
  }

  /** Types key by key. ⏎ is Enter, a line break is Shift+Enter, ⌫ is Backspace and ⇥ is Tab. */
  type(keys: string): this {
    const { view } = this.editor;
    for (const key of keys) {
      const { from, to, $from } = view.state.selection;
      const insert = () => view.state.tr.insertText(key);
      if ("\n⏎⇥".includes(key)) {
        this.press(key === "⇥" ? "Tab" : "Enter", { shiftKey: key === "\n" });
      } else if (key === "⌫") {
        const size = [...($from.nodeBefore?.text ?? " ")].at(-1)?.length ?? 1;
        if (!this.press("Backspace") && $from.parentOffset > 0) {
          view.dispatch(view.state.tr.delete(from - size, from));
        }
      } else if (
        !view.someProp("handleTextInput", (handle) => handle(view, from, to, key, insert))
      ) {
        view.dispatch(insert());
      }
    }
    return this;
  }

  /** Returns whether the editor handled the key. */
  press(key: string, modifiers: KeyboardEventInit = {}): boolean {
    const { view } = this.editor;
    const event = new KeyboardEvent("keydown", { key, ...modifiers });
    return !!view.someProp("handleKeyDown", (handle) => handle(view, event));
  }

  paste(text: string, html = ""): this {
    this.notice = undefined;
    const clipboardData = {
      files: [],
      getData: (type: string) => (type === "text/html" ? html : text),
    };
    this.editor.element.dispatchEvent(Object.assign(new Event("paste"), { clipboardData }));
    return this;
  }

  /** Selects between two document positions, or the first occurrence of a text. */
  select(from: number | string, to = from): this {
    const { view } = this.editor;
    let range = [from, to] as number[];
    if (typeof from === "string") {
      range = [];
      this.doc.descendants(({ text }, pos) => {
        const at = text?.indexOf(from) ?? -1;
        range.push(...(at < 0 ? [] : [pos + at, pos + at + from.length]));
      });
    }
    const [$from, $to] = range.map((pos) => this.doc.resolve(pos));
    view.dispatch(view.state.tr.setSelection(TextSelection.between($from as never, $to as never)));
    return this;
  }
}
