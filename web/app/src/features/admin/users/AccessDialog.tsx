import type { UserAccount, UserAccountChange } from "@kodama/client";
import { Field, Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { useState } from "react";

/** Makes a user a guest or a regular user, and sets the last day of their access. */
export function AccessDialog({
  user,
  canChangeRole = true,
  onSave,
  onClose,
}: {
  readonly user: UserAccount;
  readonly canChangeRole?: boolean;
  readonly onSave: (change: UserAccountChange) => Promise<void>;
  readonly onClose: () => void;
}) {
  const t = useT();
  const savedDay = user.expiresAt ? localDay(new Date(user.expiresAt)) : "";
  const [guest, setGuest] = useState(user.guest === true);
  const [day, setDay] = useState(savedDay);
  const hasRole = user.admin || user.userManager === true;
  const isPast = day !== savedDay && day !== "" && day < localDay(new Date());
  // An unchanged day keeps its time, which an invitation or the API may have set.
  const save = () =>
    onSave({
      ...(canChangeRole && { guest }),
      ...(day !== savedDay && { expiresAt: day && new Date(`${day}T23:59:59`).toISOString() }),
    });
  return (
    <FormDialog
      title={t("access.title", { name: user.displayName })}
      action={t("app.save")}
      isValid={!isPast}
      onSubmit={save}
      onClose={onClose}
    >
      {canChangeRole && (
        <Setting label={t("guest")} hint={t(hasRole ? "access.admin" : "guest.hint")}>
          <Switch label={t("guest")} isOn={guest} disabled={hasRole} onChange={setGuest} />
        </Setting>
      )}
      <Field
        type="date"
        max="9998-12-31"
        label={t("access.day")}
        hint={t("access.day.hint")}
        error={isPast ? t("access.day.past") : undefined}
        value={day}
        onChange={(event) => setDay(event.target.value)}
      />
    </FormDialog>
  );
}

/** Returns the local date as `YYYY-MM-DD`. */
function localDay(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
