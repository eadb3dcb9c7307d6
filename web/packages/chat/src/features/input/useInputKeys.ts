import { type CompositionEvent, type KeyboardEvent, type RefObject, useRef } from "react";
import { hasEndedComposition, isNonImePress, shouldSend } from "./enterKey";
import type { Field } from "./field";
import type { Suggestions } from "./suggestions/useSuggestions";

/**
 * Offers a key press in this order: to the input method, the suggestions, sending, and the input's
 * owner. The field gets what none of them cancels. It keeps Enter and Tab in blocks that use them.
 */
export function useInputKeys(input: {
  readonly enterSends: boolean;
  readonly suggestions: RefObject<Suggestions | null>;
  readonly onSubmit: () => void;
  readonly onKeyDown: ((event: KeyboardEvent<HTMLElement>) => void) | undefined;
  readonly onTyping: (isComposing: boolean) => void;
}) {
  const compositionEndedAt = useRef(Number.NEGATIVE_INFINITY);
  const lastPress = useRef<globalThis.KeyboardEvent>(undefined);
  return {
    onKeyDown(event: KeyboardEvent<HTMLElement>, field: Field): void {
      const { nativeEvent: press, key, shiftKey, ctrlKey, metaKey } = event;
      lastPress.current = press;
      if (!isNonImePress(press, compositionEndedAt.current)) {
        return;
      }
      input.onTyping(false);
      const sends = shouldSend(press, compositionEndedAt.current, input.enterSends);
      if (input.suggestions.current?.press(event)) {
        event.preventDefault();
        event.stopPropagation();
      } else if (sends && (ctrlKey || metaKey || !field.usesKey("Enter"))) {
        event.preventDefault();
        input.onSubmit();
      } else if (key !== "Tab" || !field.usesKey(shiftKey ? "Shift+Tab" : "Tab")) {
        input.onKeyDown?.(event);
      }
    },
    onCompositionEnd(event: CompositionEvent): void {
      if (!hasEndedComposition(lastPress.current)) {
        compositionEndedAt.current = event.timeStamp;
      }
    },
  };
}
