import type { ConfirmedIdentity } from "@kodama/client";
import { type FormEvent, useState } from "react";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { isDisplayName, isUsername } from "../../text/validation";
import { Button } from "../../ui/Button";
import { Field } from "../../ui/Field";
import { ErrorNotice } from "../../ui/Notice";

/** Asks for the username and display name of a new account without a password. */
export function NewAccountForm({
  identity,
  onEnter,
}: {
  readonly identity: Pick<ConfirmedIdentity, "username" | "displayName">;
  readonly onEnter: (names: {
    readonly username: string;
    readonly displayName?: string;
  }) => Promise<unknown>;
}) {
  const t = useT();
  const [username, setUsername] = useState(identity.username);
  const [displayName, setDisplayName] = useState(identity.displayName);
  const [tried, setTried] = useState(false);
  const entering = useAction();
  const name = displayName.trim();
  const problems = {
    username: isUsername(username)
      ? undefined
      : t(username === "" ? "error.required" : "error.username.form"),
    displayName: name === "" || isDisplayName(name) ? undefined : t("error.displayName.form"),
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (problems.username === undefined && problems.displayName === undefined) {
      void entering.run(() => onEnter({ username, ...(name === "" ? {} : { displayName: name }) }));
    }
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      <h1 className="text-lg font-bold">{t("auth.register.title")}</h1>
      <Field
        label={t("auth.username")}
        name="username"
        value={username}
        onChange={(event) => setUsername(event.target.value.trim())}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        hint={t("auth.username.hint")}
        error={tried ? problems.username : undefined}
      />
      <Field
        label={t("auth.displayName")}
        name="displayName"
        value={displayName}
        onChange={(event) => setDisplayName(event.target.value)}
        autoComplete="name"
        hint={t("auth.displayName.hint")}
        error={tried ? problems.displayName : undefined}
      />
      {entering.error !== null && <ErrorNotice>{entering.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={entering.busy} className="w-full md:min-h-11">
        {entering.busy ? t("auth.working") : t("auth.register")}
      </Button>
    </form>
  );
}
