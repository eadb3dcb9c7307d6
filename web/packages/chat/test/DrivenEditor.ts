import type { Node } from "prosemirror-model";
import { TextSelection } from "prosemirror-state";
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

/** An editor with the actions of a user, except typing, which differs between jsdom and a browser. */
export class DrivenEditor {
  readonly editor: MarkdownEditor;
  /** What would be stored and sent. */
  text: string;
  notice: PasteNotice | undefined;

  constructor(element: HTMLElement, text: string) {
    this.text = text;
    this.editor = new MarkdownEditor(element, text, {
      names: () => NAMES,
      onChange: (changed) => {
        this.text = changed;
      },
      onUpdate: () => undefined,
      onPaste: (notice) => {
        this.notice = notice;
      },
    });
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
