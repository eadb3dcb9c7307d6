import { KodamaApi } from "@kodama/client";
import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";

/**
 * Requests a registration link by email, on servers that allow certain email domains to register.
 */
export default function RequestInvitationForm({
  baseUrl,
  domains,
}: {
  readonly baseUrl: string;
  readonly domains: readonly string[];
}) {
  const t = useT();
  const { language } = useLanguage();
  const [email, setEmail] = useState("");
  const [tried, setTried] = useState(false);
  const [requested, setRequested] = useState(false);
  const asking = useAction();
  const [, domain] = email.trim().toLowerCase().split("@");
  const good = domain !== undefined && domains.includes(domain);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (good) {
      void asking.run(async () => {
        await new KodamaApi({ baseUrl }).askToJoin(email.trim(), language);
        setRequested(true);
      });
    }
  };
  const which = t("join.domains", { domains: domains.map((item) => `@${item}`).join(", ") });
  return requested ? (
    <div role="status">
      <h1 className="text-lg font-bold">{t("join.asked")}</h1>
      <p className="phrases mt-2 text-ink-soft">{t("join.asked.hint")}</p>
    </div>
  ) : (
    <form onSubmit={submit} noValidate className="space-y-4">
      <h1 className="text-lg font-bold">{t("auth.register.title")}</h1>
      <Field
        label={t("join.email")}
        type="email"
        name="email"
        value={email}
        onChange={(event) => setEmail(event.target.value)}
        autoComplete="email"
        hint={which}
        error={tried && !good ? which : undefined}
      />
      {asking.error !== null && <ErrorNotice>{asking.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={asking.busy} className="w-full md:min-h-11">
        {t("forgotPassword.send")}
      </Button>
    </form>
  );
}
