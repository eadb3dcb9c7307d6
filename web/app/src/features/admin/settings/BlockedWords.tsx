import { useState } from "react";
import { useT } from "../../../i18n/i18n";
import { FormDialog } from "../../../requests/FormDialog";
import { Button } from "../../../ui/Button";
import { Setting } from "../../../ui/Setting";
import { TextAreaField } from "../../../ui/TextAreaField";

const MAX_WORDS = 1_000;
/** In code points. */
const MAX_LENGTH = 100;

/** The words that messages must not contain. They are shown only in the dialog, because they may offend. */
export function BlockedWords({
  words,
  onSave,
}: {
  readonly words: readonly string[];
  readonly onSave: (words: readonly string[]) => Promise<void>;
}) {
  const t = useT();
  /** The text of the dialog, while it is open. */
  const [text, setText] = useState<string>();
  const typed = [...new Set(text?.split("\n").map((line) => line.trim()))].filter(Boolean);
  const isValid =
    typed.length <= MAX_WORDS && typed.every((word) => [...word].length <= MAX_LENGTH);
  return (
    <Setting label={t("words.title")} hint={t("words.count", { count: words.length })}>
      <Button onClick={() => setText(words.join("\n"))}>{t("words.edit")}</Button>
      {text !== undefined && (
        <FormDialog
          title={t("words.title")}
          hint={t("words.hint")}
          action={t("app.save")}
          isValid={isValid}
          onSubmit={() => onSave(typed)}
          onClose={() => setText(undefined)}
        >
          <TextAreaField
            data-autofocus
            rows={8}
            spellCheck={false}
            autoCapitalize="none"
            label={t("words.label")}
            hint={t("words.matching")}
            error={isValid ? undefined : t("words.tooMany", { max: MAX_WORDS, length: MAX_LENGTH })}
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        </FormDialog>
      )}
    </Setting>
  );
}
