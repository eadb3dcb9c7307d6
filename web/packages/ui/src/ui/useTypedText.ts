import { type SyntheticEvent, useState } from "react";

type TextField = HTMLInputElement | HTMLTextAreaElement;

/** The fields whose text is worth keeping. A search only filters a list. */
const TEXT_FIELD =
  "textarea, input:not([type=search], [type=checkbox], [type=radio], [type=file], [type=range], [role=combobox], [role=searchbox])";
/** Marks a submission that is running or has failed. */
const UNFINISHED = "[role=alert]:not(:empty), [aria-invalid=true], [aria-busy=true]";

/** Tracks whether the fields inside the element that gets `handlers` hold unsaved text. */
export function useTypedText() {
  const [fields] = useState(() => new Map<TextField, { initial: string; submitted?: string }>());
  return {
    isUnsaved: () =>
      [...fields].some(
        ([field, { initial, submitted }]) =>
          field.isConnected &&
          field.value.trim() !== "" &&
          field.value !== initial &&
          (field.value !== submitted || field.closest("[role=dialog]")?.querySelector(UNFINISHED)),
      ),
    handlers: {
      onChangeCapture: ({ target }: SyntheticEvent) => {
        const field = target as TextField;
        if (field.matches(TEXT_FIELD) && !fields.has(field)) {
          // React keeps the last rendered value there.
          fields.set(field, { initial: field.defaultValue });
        }
      },
      onSubmitCapture: ({ target }: SyntheticEvent) => {
        for (const [field, state] of fields) {
          if ((target as Node).contains(field)) {
            state.submitted = field.value;
          }
        }
      },
    },
  };
}
