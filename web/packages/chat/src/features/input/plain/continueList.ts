import { type RefObject, useEffect } from "react";
import { isCodeBlockOpen } from "../content";
import { insertText } from "./insertText";

/** The groups are the indentation with any quote markers, the number, the sign and the checkbox. */
const ITEM = /^((?: *> )*[ \t]*)(?:(\d{1,8})(?=[.)])|(?=[-*]))(.) (\[[ xX]] )?/;

/**
 * Makes a new line continue a list, or end it on an empty item. Uses `beforeinput`, because phone
 * keyboards do not report their keys.
 */
export function useListContinuation(area: RefObject<HTMLTextAreaElement | null>): void {
  useEffect(() => {
    const field = area.current;
    let isInserting = false; // Safari fires the event for `insertText` too.
    const onInput = (event: InputEvent) => {
      if (!field || isInserting || event.inputType !== "insertLineBreak") {
        return;
      }
      const { value, selectionStart: from, selectionEnd: to } = field;
      const before = value.slice(0, from);
      const line = before.slice(before.lastIndexOf("\n") + 1);
      const [marker, indent, number, sign, box] = ITEM.exec(line) ?? [];
      if (marker && !isCodeBlockOpen(before)) {
        event.preventDefault();
        isInserting = true;
        if (line === marker && (value[to] ?? "\n") === "\n") {
          insertText(field, "", from - line.length, to);
        } else {
          insertText(
            field,
            `\n${indent}${number ? Number(number) + 1 : ""}${sign} ${box ? "[ ] " : ""}`,
            from,
            to,
          );
        }
        isInserting = false;
      }
    };
    field?.addEventListener("beforeinput", onInput);
    return () => field?.removeEventListener("beforeinput", onInput);
  }, [area]);
}
