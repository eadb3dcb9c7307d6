import { loadParser } from "../../../markdown/parse";
import type { Field } from "../field";
import { shortcodeAt } from "./token";

/** Loads the emoji, the code that searches them, and the tokenizer. */
export async function loadEmojiSearch() {
  const [search] = await Promise.all([import("../../emoji/emoji"), loadParser()]);
  // Without a network only custom emoji are suggested.
  return { ...search, all: await search.loadEmoji().catch(() => []) };
}

/**
 * Replaces a shortcode with its emoji if an input event has typed its closing colon. Moving the caret,
 * deleting and opening a draft or an edit never change the text.
 */
export function replaceShortcode(field: Field, event: Event): void {
  const { data, isComposing } = event as InputEvent;
  const typed = !isComposing && /[:：]$/.test(data ?? "") ? field.context() : undefined;
  if (!typed || !/[:：][^\s:：]+[:：]?$/.test(typed.text.slice(0, typed.caret))) {
    return;
  }
  loadEmojiSearch().then(
    ({ all, findEmojiByName }) => {
      // A room and a thread can show the same edit. Only the one with the focus inserts.
      const now = document.activeElement === field.element ? field.context() : undefined;
      const named = now?.text.startsWith(typed.text) && shortcodeAt(now.text, now.caret);
      const emoji = named && findEmojiByName(all, named.name);
      if (now && emoji) {
        field.insert(emoji.glyph, now.caret - named.from, true);
      }
    },
    () => undefined,
  );
}
