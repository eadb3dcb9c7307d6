import type { ServerSettings } from "@kodama/client";
import { type FormEvent, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { useLoad } from "../../../requests/useLoad";
import { Button } from "../../../ui/Button";
import { Field } from "../../../ui/Field";

/**
 * The email domains allowed to register while registration is open. Addresses are verified by
 * email.
 */
export function EmailDomains({
  settings,
  onChange,
}: {
  readonly settings: ServerSettings;
  readonly onChange: (emailDomains: readonly string[]) => Promise<boolean>;
}) {
  const t = useT();
  const { api } = useChat().client;
  const present = settings.emailDomains.join(", ");
  const [typed, setTyped] = useState(present);
  const { value: server } = useLoad((signal) => api.server({ signal }), [api]);
  const sendsMail = server && server.email === true;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const requested = typed.split(/[\s,，、;\u060c]+/).filter((item) => item !== "");
    void onChange(requested);
  };
  return (
    <form onSubmit={submit} noValidate className="flex flex-wrap items-start gap-2 py-3">
      <Field
        label={t("team.domains")}
        hint={t(sendsMail === false ? "team.domains.noMail" : "team.domains.hint")}
        value={typed}
        placeholder="example.com"
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        disabled={sendsMail === false && present === ""}
        onChange={(event) => setTyped(event.target.value)}
        className="min-w-52 flex-1"
      />
      {typed.trim() !== present && (
        <Button kind="primary" type="submit" className="mt-6.5 min-h-11 md:min-h-11">
          {t("app.save")}
        </Button>
      )}
    </form>
  );
}
