import type { UserSearch } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { useAction } from "@kodama/react/internal/requests/useAction";
import { Button } from "@kodama/react/internal/ui/Button";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { downloadCsv } from "../../../browser/csv";
import { describeAccount } from "./accounts";
import { COLUMNS, loadAllUsers } from "./userView";

/** Exports all users that match the filters as CSV. */
export function ExportUsersButton({ filters }: { readonly filters: UserSearch }) {
  const t = useT();
  const { api } = useChat().client;
  const saving = useAction();
  const save = async () =>
    downloadCsv("kodama-people.csv", [
      [
        t("auth.username"),
        t("auth.displayName"),
        t("bulkInvite.email"),
        ...COLUMNS.slice(1).map((column) => t(`userColumn.${column}`)),
      ],
      ...(await loadAllUsers(api, filters)).map((user) => {
        const { role, status, twoFactor, source } = describeAccount(user, t);
        return [
          user.username,
          user.displayName,
          user.email ?? "",
          role,
          status,
          twoFactor,
          source,
          user.lastSeen ?? "",
          user.createdAt,
        ];
      }),
    ]);
  return (
    <>
      <Button kind="quiet" busy={saving.busy} onClick={() => void saving.run(save)}>
        {t("app.saveCsv")}
      </Button>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
    </>
  );
}
