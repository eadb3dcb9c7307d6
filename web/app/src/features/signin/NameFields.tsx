import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useRef } from "react";
import { isKana, suggestUsername } from "./suggestUsername";

export interface Names {
  readonly displayName: string;
  readonly username: string;
}

/** The names of a new account. The username follows the display name until the user types one. */
export function NameFields({
  names,
  errors,
  onChange,
}: {
  readonly names: Names;
  readonly errors: { readonly [Name in keyof Names]?: string | undefined };
  readonly onChange: (names: Names) => void;
}) {
  const t = useT();
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const input = useRef({ suggested: "", kana: "", readings: new Map<string, string>() }).current;
  const rename = (displayName: string) => {
    const follows = names.username === input.suggested || names.username === "";
    input.suggested = follows ? suggestUsername(displayName, input.readings) : "";
    onChange({ displayName, username: follows ? input.suggested : names.username });
  };
  return (
    <>
      <Field
        ref={first}
        label={t("auth.displayName")}
        name="displayName"
        value={names.displayName}
        onChange={(event) => rename(event.target.value)}
        onCompositionUpdate={({ data }) => {
          // A final n stays a Latin letter until the conversion.
          const kana = data.replace(/[nｎ]$/, "ん");
          if (isKana(kana)) {
            input.kana = kana;
          }
        }}
        onCompositionEnd={({ data, currentTarget }) => {
          if (input.kana !== "" && /\p{sc=Han}/u.test(data)) {
            input.readings.set(data, input.kana);
          }
          input.kana = "";
          rename(currentTarget.value);
        }}
        autoComplete="name"
        hint={t("auth.displayName.hint")}
        error={errors.displayName}
      />
      <Field
        label={t("auth.username")}
        name="username"
        value={names.username}
        onChange={(event) => onChange({ ...names, username: event.target.value })}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        hint={t("auth.username.hint")}
        error={errors.username}
      />
    </>
  );
}
