import { Button, Setting, TextAreaField } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { useState } from "react";
import { isFixed } from "./settings";
import { FixedSetting } from "./TeamFields";
import { useTeamSettings } from "./TeamSettings";

const MAX_WORDS = 1_000;
/** In code points. */
const MAX_LENGTH = 100;

/** The words that messages must not contain. They are shown only in the dialog, because they may offend. */
export function BlockedWords() {
  const t = useT();
  const { saved, apply } = useTeamSettings();
  const words = saved.blockedWords ?? [];
  /** The text of the dialog, while it is open. */
  const [text, setText] = useState<string>();
  const typed = [...new Set(text?.split("\n").map((line) => line.trim()))].filter(Boolean);
  const isValid =
    typed.length <= MAX_WORDS && typed.every((word) => [...word].length <= MAX_LENGTH);
  if (isFixed(saved, "blockedWords")) {
    return <FixedSetting label={t("words.title")} value={words.join(", ")} />;
  }
  return (
    <Setting label={t("words.title")} hint={t("words.count", { count: words.length })}>
      <Button onClick={() => setText(words.join("\n"))}>{t("words.edit")}</Button>
      {text !== undefined && (
        <FormDialog
          title={t("words.title")}
          hint={t("words.hint")}
          action={t("app.save")}
          isValid={isValid}
          onSubmit={() => apply({ blockedWords: typed })}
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
