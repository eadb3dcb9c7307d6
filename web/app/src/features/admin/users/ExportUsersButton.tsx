import { useChat } from "@kodama/chat";
import type { UserSearch } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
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
