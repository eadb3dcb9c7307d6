import { type RefObject, useEffect, useRef } from "react";
import { loadParser } from "../../markdown/parse";
import { insertText } from "./insertText";
import { shortcodeAt } from "./token";

/** Loads the emoji, the code that searches them, and the tokenizer. */
export async function loadEmojiSearch() {
  const [search] = await Promise.all([import("../emoji/emoji"), loadParser()]);
  // Without a network only custom emoji are suggested.
  return { ...search, all: await search.loadEmoji().catch(() => []) };
}

/**
 * Replaces a shortcode with its emoji when the user types the closing colon. Moving the caret, deleting
 * and opening a draft or an edit never change the text.
 */
export function useShortcodeReplacement(
  area: RefObject<HTMLTextAreaElement | null>,
  text: string,
): void {
  const previous = useRef(text);
  useEffect(() => {
    const before = previous.current;
    previous.current = text;
    const field = area.current;
    const caret = field?.selectionStart ?? 0;
    const typed = text.slice(0, caret);
    if (field && !before.startsWith(typed) && /[:：][^\s:：]+[:：]$/.test(typed)) {
      loadEmojiSearch().then(
        ({ all, findEmojiByName }) => {
          const named = shortcodeAt(text, caret);
          const emoji = named && findEmojiByName(all, named.name);
          // A room and a thread can show the same editor. Only the one with the focus inserts.
          const isTyping = document.activeElement === field && field.selectionStart === caret;
          if (emoji && isTyping && field.value === text) {
            insertText(field, emoji.glyph, named.from, caret);
          }
        },
        () => undefined,
      );
    }
  }, [area, text]);
}
