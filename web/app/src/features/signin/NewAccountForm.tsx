import type { ConfirmedIdentity } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isDisplayName, isUsername } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { NameFields, type Names } from "./NameFields";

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
  const [names, setNames] = useState<Names>(identity);
  const username = names.username.trim();
  const [tried, setTried] = useState(false);
  const entering = useAction();
  const name = names.displayName.trim();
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
      <NameFields names={names} errors={tried ? problems : {}} onChange={setNames} />
      {entering.error !== null && <ErrorNotice>{entering.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={entering.busy} className="w-full md:min-h-11">
        {entering.busy ? t("auth.working") : t("auth.register")}
      </Button>
    </form>
  );
}
