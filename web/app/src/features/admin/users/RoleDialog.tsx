import type { UserAccount, UserAccountChange } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useState } from "react";
import { describeSignInError } from "../../signin/policy";

/** Confirms granting a role that the user lacks, or revoking one that the user has. */
export function RoleDialog({
  user,
  kind,
  onChange,
  onClose,
}: {
  readonly user: UserAccount;
  readonly kind: "admin" | "userManager";
  readonly onChange: (change: UserAccountChange) => Promise<unknown>;
  readonly onClose: () => void;
}) {
  const t = useT();
  const [grants] = useState(!user[kind]);
  const verb = grants ? "grant" : "revoke";
  return (
    <ConfirmDialog
      title={t(`roleChange.${kind}.${verb}`, { name: user.displayName })}
      hint={t(`roleChange.${kind}.hint`)}
      action={t(kind === "admin" ? `admin.role.${verb}` : `userTable.manager.${verb}`)}
      describeError={describeSignInError}
      onConfirm={() => onChange({ [kind]: grants })}
      onClose={onClose}
    />
  );
}
