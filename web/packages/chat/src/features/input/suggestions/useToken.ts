import { type RefObject, useRef, useState } from "react";
import { useParser } from "../../../markdown/parse";
import type { CaretContext, Field } from "../field";
import { tokenAt } from "./token";

/** Returns the token at the caret once the user has typed. Opening a draft or an edit suggests nothing. */
export function useToken(field: RefObject<Field | null>, text: string) {
  const [context, setContext] = useState<CaretContext>();
  const hasTyped = useRef(false);
  useParser(); // Finding the token needs the parser for text with code or URLs.
  return {
    token: context && text !== "" ? tokenAt(context.text, context.caret) : null,
    onCaretChange: (isTyped: boolean) => {
      hasTyped.current ||= isTyped;
      setContext(hasTyped.current ? field.current?.context() : undefined);
    },
  };
}
