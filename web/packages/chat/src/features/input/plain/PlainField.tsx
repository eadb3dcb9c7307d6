import { cx, hasKeyboard } from "@kodama/ui";
import { textDirection } from "@kodama/ui/text";
import { useImperativeHandle, useRef, useState } from "react";
import { useParser } from "../../../markdown/parse";
import { sanitizeText } from "../../drafts/sanitize";
import { type ArrivedText, withArrived } from "../arrivedText";
import { isCodeBlockOpen } from "../content";
import { FIELD_CLASS, type FieldProps } from "../field";
import { useListContinuation } from "./continueList";
import { insertText } from "./insertText";
import { ReadableText } from "./readableText";
import { useAutoGrow } from "./useAutoGrow";

/** A text area for Markdown, with readable mentions and channel names. */
export function PlainField({
  fieldRef,
  text,
  names,
  attributes,
  isProvisional,
  onChange,
  onCaretChange,
}: FieldProps & {
  /** Whether the editor is about to replace it. */
  readonly isProvisional: boolean;
}) {
  const area = useRef<HTMLTextAreaElement>(null);
  const parser = useParser();
  const open = () => {
    const readable = new ReadableText();
    return {
      text,
      shown: readable.show(text, names, parser),
      readable,
      names,
      parser,
      isTyped: false,
      isComposing: false,
      arrived: undefined as ArrivedText | undefined,
    };
  };
  let [content, setContent] = useState(open);
  // Sending clears the field at once. On a phone, the last word is still being composed then.
  if (content.text !== text && content.isComposing && text !== "") {
    const base = content.readable.markdownOf(content.shown);
    content = { ...content, text, arrived: { remote: text, base } };
    setContent(content);
  } else if (
    content.text !== text ||
    (content.arrived && !content.isComposing) ||
    // Names that load late must not move the caret of a user who is typing.
    (!content.isTyped && (content.names !== names || content.parser !== parser))
  ) {
    content = open();
    setContent(content);
  }
  const { shown, readable } = content;
  useAutoGrow(area, shown);
  useListContinuation(area);

  useImperativeHandle(fieldRef, () => {
    const element = area.current as HTMLTextAreaElement;
    return {
      element,
      focus: () => element.focus(),
      context: () => ({ text: element.value, caret: element.selectionStart }),
      insert(markdown, replaced = 0) {
        // A desktop IME would insert its unconfirmed text again. A phone's keyboard has to stay open.
        if (content.isComposing && hasKeyboard()) {
          element.blur(); // Commits the text.
        }
        const label = readable.show(markdown, names, parser);
        insertText(element, label, element.selectionStart - replaced, element.selectionEnd);
      },
      usesKey: (key) =>
        key === "Enter" && isCodeBlockOpen(element.value.slice(0, element.selectionStart)),
    };
  }, [readable, names, parser, content.isComposing]);

  const read = (value: string, isComposing: boolean) => {
    const typed = sanitizeText(value);
    const markdown = withArrived(content.arrived, readable.markdownOf(typed));
    setContent({ ...content, text: markdown, shown: typed, isTyped: true, isComposing });
    if (markdown !== text) {
      onChange(markdown);
    }
    onCaretChange(true);
  };

  return (
    <textarea
      {...attributes}
      ref={area}
      data-message-input
      data-provisional={isProvisional || undefined}
      rows={1}
      dir={textDirection(text)}
      value={shown}
      aria-autocomplete="list"
      autoCapitalize="sentences"
      onChange={({ target, nativeEvent }) =>
        read(target.value, (nativeEvent as InputEvent).isComposing)
      }
      // Confirming a conversion changes no text, but it moves the caret behind that text.
      onCompositionEnd={({ currentTarget }) => read(currentTarget.value, false)}
      onSelect={() => onCaretChange(false)}
      className={cx(
        FIELD_CLASS,
        "field-sizing-content resize-none placeholder:truncate placeholder:text-ink-faint",
      )}
    />
  );
}
