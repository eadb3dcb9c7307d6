import type { Person } from "@kodama/client";
import { saveCsv } from "../../../browser/csv";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { useAction } from "../../../requests/useAction";
import { Button } from "../../../ui/Button";
import { ErrorNotice } from "../../../ui/Notice";

/** The most that the server tells at once. */
const PAGE = 200;

/** Everybody who is found, as a file for spreadsheets. */
export function SavePeople({ query }: { readonly query: string }) {
  const t = useT();
  const { api } = useChat().client;
  const saving = useAction();
  const save = async () => {
    const people: Person[] = [];
    let cursor: string | undefined;
    do {
      const page = await api.admin.people({ query, cursor, limit: PAGE });
      people.push(...page.users);
      cursor = page.nextCursor;
    } while (cursor !== undefined);
    saveCsv("kodama-people.csv", [
      [
        t("auth.username"),
        t("auth.displayName"),
        t("list.email"),
        t("people.standing"),
        t("people.lastSeen"),
        t("people.since"),
      ],
      ...people.map((one) => [
        one.username,
        one.displayName,
        one.email ?? "",
        one.deactivated ? t("manage.deactivated") : one.admin ? t("manage.admin") : "",
        one.lastSeen ?? "",
        one.createdAt,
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
