import { Button, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { parseSetupCode } from "./setupCode";

const LOG_COMMANDS = [
  ["Debian", "sudo journalctl -u kodama"],
  ["Docker", "docker logs kodama"],
  ["Compose", "docker compose logs api-1"],
  ["Kubernetes", "kubectl logs deployment/kodama-api"],
] as const;

/** Asks for the code that proves control of a new server, and explains where to find it. */
export function SetupCodeStep({
  rejected,
  onNext,
}: {
  /** Whether the server has rejected the previous code. */
  readonly rejected: boolean;
  readonly onNext: (code: string) => void;
}) {
  const t = useT();
  const [text, setText] = useState("");
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (text.trim() !== "") {
      onNext(parseSetupCode(text));
    }
  };
  return (
    <form onSubmit={submit} className="space-y-4">
      <h1 className="text-lg font-bold">{t("onboarding.title")}</h1>
      <p className="phrases text-sm text-ink-soft">{t("onboarding.code.hint")}</p>
      <dl className="space-y-1.5 text-fine">
        {LOG_COMMANDS.map(([name, command]) => (
          <div key={name} translate="no">
            <dt className="text-ink-soft">{name}</dt>
            <dd>
              <code dir="ltr" className="select-all break-words">
                {command}
              </code>
            </dd>
          </div>
        ))}
      </dl>
      <Field
        ref={first}
        required
        label={t("onboarding.code")}
        value={text}
        onChange={(event) => setText(event.target.value)}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        error={rejected && text === "" ? t("onboarding.code.wrong") : undefined}
      />
      <Button kind="primary" type="submit" className="w-full md:min-h-11">
        {t("onboarding.next")}
      </Button>
    </form>
  );
}
