import { useChat } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isDisplayName, isUsername } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { describeCodes } from "../../../requests/describeCodes";

/** Lets an administrator change a user's names and email address. Sends only the changed fields. */
export function EditAccountDialog({
  user,
  nameOnly = false,
  onChanged,
  onClose,
}: {
  readonly user: UserAccount;
  /** For user managers, who can change only the display name. */
  readonly nameOnly?: boolean;
  readonly onChanged: (user: UserAccount) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const [change, setChange] = useState<{ displayName?: string; username?: string; email?: string }>(
    {},
  );
  const { displayName, username, email = "" } = { ...user, ...change };
  const { run, busy, error } = useAction(describeCodes({ not_allowed: t("editAccount.refused") }));
  const save = (event: FormEvent) => {
    event.preventDefault();
    void run(async () => {
      onChanged(await admin.changePerson(user.userId, change));
      onClose();
    });
  };
  return (
    <Dialog open onClose={onClose} title={t(nameOnly ? "editAccount.name" : "editAccount.title")}>
      <form onSubmit={save} className="flex min-h-0 flex-col">
        <DialogBody>
          <div className="space-y-4 pb-1">
            <Field
              data-autofocus
              label={t("auth.displayName")}
              value={displayName}
              onChange={(event) => setChange({ ...change, displayName: event.target.value })}
              error={isDisplayName(displayName) ? undefined : t("error.displayName.form")}
              autoComplete="off"
            />
            {!nameOnly && (
              <>
                <Field
                  label={t("auth.username")}
                  hint={t("editAccount.username.hint")}
                  value={username}
                  onChange={(event) =>
                    setChange({ ...change, username: event.target.value.trim() })
                  }
                  error={isUsername(username) ? undefined : t("error.username.form")}
                  autoComplete="off"
                  autoCapitalize="none"
                />
                <Field
                  label={t("account.email")}
                  hint={t("editAccount.email.hint")}
                  type="email"
                  value={email}
                  onChange={(event) => setChange({ ...change, email: event.target.value })}
                  autoComplete="off"
                />
              </>
            )}
            <p className="text-fine text-ink-soft">{t("editAccount.directory")}</p>
            {error !== null && <ErrorNotice>{error}</ErrorNotice>}
          </div>
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button
            kind="primary"
            type="submit"
            busy={busy}
            disabled={!isDisplayName(displayName) || !isUsername(username)}
          >
            {t("app.save")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
