import type { AriaAttributes, Ref } from "react";
import type { Names } from "./names";

/** The text around the caret, for suggestions. */
export interface CaretContext {
  readonly text: string;
  readonly caret: number;
}

/** What the input needs from its plain text area and from its rich text editor. */
export interface Field {
  readonly element: HTMLElement;
  focus(): void;
  /** Returns undefined where nothing is suggested. */
  context(): CaretContext | undefined;
  /**
   * Inserts Markdown as if the user had typed it, and takes the focus.
   *
   * @param replaced the number of characters before the caret that it replaces
   * @param isAutomatic whether the user did not ask for the replacement, and can revert it with Backspace
   */
  insert(markdown: string, replaced?: number, isAutomatic?: boolean): void;
  /** Whether the field uses a press of Enter or Tab for the block at the caret. */
  usesKey(key: "Enter" | "Tab" | "Shift+Tab"): boolean;
}

export interface FieldAttributes
  extends Pick<
    AriaAttributes,
    "aria-label" | "aria-describedby" | "aria-invalid" | "aria-controls" | "aria-activedescendant"
  > {
  readonly placeholder?: string | undefined;
  readonly readOnly?: boolean | undefined;
  readonly enterKeyHint?: "send" | "enter";
  readonly "data-autofocus"?: boolean | undefined;
}

export interface FieldProps {
  readonly fieldRef: Ref<Field>;
  /** Markdown. */
  readonly text: string;
  readonly names: Names;
  readonly attributes: FieldAttributes;
  /** Called only for the user's changes, so that opening a text changes no byte of it. */
  readonly onChange: (text: string) => void;
  /** Called after the text or the caret has changed. */
  readonly onCaretChange: (isTyped: boolean) => void;
}

/** The look that both fields share. */
export const FIELD_CLASS =
  "quiet-scroll max-h-55 min-h-10 min-w-0 flex-1 overflow-y-auto bg-transparent py-2 text-base leading-6 outline-none first:ps-2 md:text-body";
