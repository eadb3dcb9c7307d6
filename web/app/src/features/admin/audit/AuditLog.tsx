import type { AuditEntry, AuditPage, AuditRange } from "@kodama/client";
import { useCallback, useState } from "react";
import { saveCsv } from "../../../browser/csv";
import { useChat, useChatState } from "../../../chat/context";
import { useName } from "../../../chat/store/names";
import { useDates } from "../../../i18n/dates";
import { type Translate, useSpoken, useT } from "../../../i18n/i18n";
import { useSize } from "../../../i18n/size";
import { ListEnd } from "../../../requests/LoadMore";
import { useAction } from "../../../requests/useAction";
import { useSettled } from "../../../requests/useDebounced";
import { usePages } from "../../../requests/usePages";
import { Button } from "../../../ui/Button";
import { Empty, ErrorNotice } from "../../../ui/Notice";
import { AuditFilter, EVERYTHING, rangeOf } from "./AuditFilter";
import { ACTIONS } from "./actions";
import { told } from "./settingChanges";

/** What is done to somebody has their id as its target. */
const TO_PEOPLE = /^(user|admin|reset|password|identity|second|recovery|passkey|room_handed)_/;
/** Letters go to somebody, or to an address of nobody who is here yet. */
const ID = /^\d+$/;
/** What is done with an invitation or a room has its number, which says nothing to people. */
const WITH_NUMBERS = /^(invite|room)_/;
/** How somebody came in; which invitation it was says the saved log. */
const INVITED = /^invitation \d+$/;

/** The most that the server tells at once, and that one file takes. */
const PAGE = 200;
const MOST_SAVED = 20_000;

/** What administrators did, who came and who was refused, the newest first. */
export function AuditLog() {
  const t = useT();
  const { api } = useChat().client;
  const people = useChatState((state) => state.people);
  const [wanted, setWanted] = useState(EVERYTHING);
  const { action, from, to } = wanted;
  const typed = useSettled(wanted.person.trim());
  const saving = useAction();
  const ask = useCallback(
    async (range: AuditRange, signal?: AbortSignal) => {
      const options = { signal };
      const [person] =
        typed === "" ? [] : (await api.admin.people({ query: typed, limit: 1 }, options)).users;
      return typed !== "" && person === undefined
        ? { entries: [] }
        : await api.admin.audit(
            { ...rangeOf({ person: typed, action, from, to }, person?.userId), ...range },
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
      const page: AuditPage = await ask({ cursor, limit: PAGE });
      all.push(...page.entries);
      cursor = page.nextCursor;
    } while (cursor !== undefined && all.length < MOST_SAVED);
    const name = (id: string) => people.get(id)?.username ?? id;
    saveCsv("kodama-log.csv", [
      [
        t("audit.time"),
        t("audit.action"),
        t("audit.by"),
        t("audit.target"),
        t("audit.detail"),
        "IP",
      ],
      ...all.map((one) => [
        one.timestamp,
        say(one.action, t),
        one.userId === null ? (one.application ?? "") : name(one.userId),
        name(one.target),
        one.detail ?? "",
        one.address,
      ]),
    ]);
  };
  return (
    <>
      <AuditFilter wanted={wanted} onChange={setWanted} />
      <div className="flex justify-end">
        <Button kind="quiet" busy={saving.busy} onClick={() => void saving.run(save)}>
          {t("app.saveCsv")}
        </Button>
      </div>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      {pages.items.length === 0 && !pages.loading && pages.failure == null && (
        <Empty title={t("audit.none")} />
      )}
      <ol aria-busy={pages.loading} className="divide-y divide-line">
        {pages.items.map((entry, i) => (
          // Entries have no id; the list only grows at its end.
          // biome-ignore lint/suspicious/noArrayIndexKey: see above
          <li key={i} className="py-2.5">
            <Entry entry={entry} />
          </li>
        ))}
      </ol>
      <ListEnd pages={pages} />
    </>
  );
}

function Entry({ entry }: { readonly entry: AuditEntry }) {
  const t = useT();
  const dates = useDates();
  const language = useSpoken();
  const size = useSize();
  const at = new Date(entry.timestamp);
  return (
    <>
      <p className="flex flex-wrap gap-x-2">
        <span className="font-semibold">{say(entry.action, t)}</span>
        {TO_PEOPLE.test(entry.action) ? (
          <PersonName userId={entry.target} />
        ) : WITH_NUMBERS.test(entry.action) ? null : ID.test(entry.target) ? (
          <PersonName userId={entry.target} />
        ) : (
          <Given text={entry.target} />
        )}
        {entry.detail !== undefined &&
          (INVITED.test(entry.detail) ? (
            <span>{t("audit.invited")}</span>
          ) : entry.action === "settings_changed" ? (
            <Given text={told(entry.detail, { t, language, size })} />
          ) : (
            <Given text={entry.detail} />
          ))}
      </p>
      <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
        {entry.userId !== null && <PersonName userId={entry.userId} />}
        {entry.application !== undefined && <Given text={entry.application} />}
        <time dateTime={entry.timestamp} title={dates.full(at)}>
          {`${dates.date(at)} ${dates.time(at)}`}
        </time>
        <Given text={entry.address} />
      </p>
    </>
  );
}

/** A later server may know more than this page. */
function say(action: string, t: Translate): string {
  const known = ACTIONS.find((one) => one === action);
  return known === undefined ? action : t(`audit.${known}`);
}

function PersonName({ userId }: { readonly userId: string }) {
  return <Given text={useName(userId)} />;
}

/** What people or programs wrote. */
function Given({ text }: { readonly text: string }) {
  return (
    <bdi translate="no" className="min-w-0 wrap-anywhere">
      {text}
    </bdi>
  );
}
