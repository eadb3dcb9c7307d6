import { onTestFinished } from "vitest";
import { DrivenEditor } from "./DrivenEditor";

/** jsdom has no layout, which ProseMirror reads to scroll. */
export function addLayoutStubs(): void {
  const box = () => new DOMRect();
  Object.assign(Range.prototype, { getClientRects: () => [], getBoundingClientRect: box });
  document.elementFromPoint = () => null;
}

/** An editor in jsdom, which does not edit text by itself. It lasts for the current test. */
export class TestEditor extends DrivenEditor {
  constructor(text = "") {
    addLayoutStubs();
    super(document.createElement("div"), text);
    onTestFinished(() => this.editor.destroy());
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
}
