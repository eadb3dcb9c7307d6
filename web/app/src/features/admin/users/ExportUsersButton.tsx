import type { UserAccount } from "@kodama/client";
import { downloadCsv } from "../../../browser/csv";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { useAction } from "../../../requests/useAction";
import { Button } from "../../../ui/Button";
import { ErrorNotice } from "../../../ui/Notice";

/** The server's maximum page size. */
const PAGE_SIZE = 200;

/** Exports all users that match the query as CSV. */
export function ExportUsersButton({ query }: { readonly query: string }) {
  const t = useT();
  const { api } = useChat().client;
  const saving = useAction();
  const save = async () => {
    const users: UserAccount[] = [];
    let cursor: string | undefined;
    do {
      const page = await api.admin.people({ query, cursor, limit: PAGE_SIZE });
      users.push(...page.users);
      cursor = page.nextCursor;
    } while (cursor !== undefined);
    downloadCsv("kodama-people.csv", [
      [
        t("auth.username"),
        t("auth.displayName"),
        t("bulkInvite.email"),
        t("people.standing"),
        t("people.lastSeen"),
        t("people.since"),
      ],
      ...users.map((user) => [
        user.username,
        user.displayName,
        user.email ?? "",
        user.deactivated
          ? t("admin.deactivated")
          : user.admin
            ? t("admin.admin")
            : user.guest
              ? t("guest")
              : "",
        user.lastSeen ?? "",
        user.createdAt,
      ]),
    ]);
  };
  return (
    <div className="mt-2 flex flex-col items-end gap-2">
      <Button kind="quiet" busy={saving.busy} onClick={() => void saving.run(save)}>
        {t("app.saveCsv")}
      </Button>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
    </div>
  );
}
