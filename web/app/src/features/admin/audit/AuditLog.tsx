import { useChat } from "@kodama/chat";
import type { AuditEntry, AuditPage, AuditRange } from "@kodama/client";
import { Button, Empty, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadMore, useAction, usePages } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { downloadCsv } from "../../../browser/csv";
import { useDebounced } from "../../../requests/useDebounced";
import { AuditFilter, DEFAULT_QUERY, rangeOf } from "./AuditFilter";
import { AuditItem } from "./AuditItem";
import { AuditStreamSetting } from "./AuditStreamSetting";
import { auditRows } from "./auditRows";

/** The server's maximum page size, and the maximum number of entries per export. */
const PAGE_SIZE = 200;
const MAX_EXPORTED = 20_000;

/** The audit log, newest first. */
export default function AuditLog() {
  const t = useT();
  const { api } = useChat().client;
  const [isTruncated, setTruncated] = useState(false);
  const [filter, setFilter] = useState(DEFAULT_QUERY);
  const { action, from, to } = filter;
  const typed = useDebounced(filter.user.trim());
  const saving = useAction();
  const ask = useCallback(
    async (range: AuditRange, signal?: AbortSignal) => {
      const options = { signal };
      const [user] =
        typed === "" ? [] : (await api.admin.people({ query: typed, limit: 1 }, options)).users;
      return typed !== "" && user === undefined
        ? { entries: [] }
        : await api.admin.audit(
            { ...rangeOf({ user: typed, action, from, to }, user?.userId), ...range },
            options,
          );
    },
    [api, typed, action, from, to],
  );
  const load = useCallback(
    async (cursor: string | undefined, signal: AbortSignal) => {
      const { entries, nextCursor }: AuditPage = await ask({ cursor }, signal);
      return { items: entries, nextCursor };
    },
    [ask],
  );
  const pages = usePages<AuditEntry>(load);
  const save = async () => {
    const all: AuditEntry[] = [];
    let cursor: string | undefined;
    do {
      const page: AuditPage = await ask({ cursor, limit: PAGE_SIZE });
      all.push(...page.entries);
      cursor = page.nextCursor;
    } while (cursor !== undefined && all.length < MAX_EXPORTED);
    downloadCsv("kodama-log.csv", await auditRows(api, all, t));
    setTruncated(cursor !== undefined);
  };
  return (
    <>
      <AuditStreamSetting />
      <AuditFilter filter={filter} onChange={setFilter} />
      <div className="flex justify-end">
        <Button kind="quiet" busy={saving.busy} onClick={() => void saving.run(save)}>
          {t("app.saveCsv")}
        </Button>
      </div>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      {isTruncated && <ErrorNotice>{t("audit.truncated", { limit: MAX_EXPORTED })}</ErrorNotice>}
      {pages.items.length === 0 && !pages.loading && pages.failure == null && (
        <Empty title={t("audit.none")} />
      )}
      <ol aria-busy={pages.loading} className="divide-y divide-line">
        {pages.items.map((entry, i) => (
          // Entries have no ID, and the list only grows at its end.
          // biome-ignore lint/suspicious/noArrayIndexKey: see above
          <li key={i} className="py-2.5">
            <AuditItem entry={entry} />
          </li>
        ))}
      </ol>
      <LoadMore pages={pages} />
    </>
  );
}
