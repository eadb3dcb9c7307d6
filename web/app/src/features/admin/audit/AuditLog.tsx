import type { AuditEntry, AuditPage, AuditRange } from "@kodama/client";
import { useCallback, useState } from "react";
import { downloadCsv } from "../../../browser/csv";
import { useChat, useChatState } from "../../../chat/context";
import { roomTitle, useName } from "../../../chat/store/names";
import { useDates } from "../../../i18n/dates";
import { duration } from "../../../i18n/duration";
import { type Translate, useCurrentLanguage, useT } from "../../../i18n/i18n";
import { useFormatSize } from "../../../i18n/size";
import { LoadMore } from "../../../requests/LoadMore";
import { useAction } from "../../../requests/useAction";
import { useDebounced } from "../../../requests/useDebounced";
import { usePages } from "../../../requests/usePages";
import { Button } from "../../../ui/Button";
import { Empty, ErrorNotice } from "../../../ui/Notice";
import { AuditFilter, EMPTY_QUERY, rangeOf } from "./AuditFilter";
import { ACTIONS } from "./actions";
import { describeSettingChanges } from "./settingChanges";

/** Actions whose target is a user ID. */
const USER_ACTIONS =
  /^(user|admin|reset|password|identity|second|recovery|passkey|room_handed|group_member)_/;
/** The target of an email is a user ID, or an address without an account. */
const ID = /^\d+$/;
/** Actions whose target is the ID of an invitation, room, group or report, which is meaningless to readers. */
const ACTIONS_WITH_IDS = /^(invite|room|group|message|report|reported|directory)_/;
/** A registration by invitation. The invitation's ID appears only in the exported log. */
const INVITED = /^invitation \d+$/;

/** The server's maximum page size, and the maximum number of entries per export. */
const PAGE_SIZE = 200;
const MAX_EXPORTED = 20_000;

/** The audit log of administrator actions, registrations and rejected sign-ins, newest first. */
export function AuditLog() {
  const t = useT();
  const { api } = useChat().client;
  const users = useChatState((state) => state.users);
  const [filter, setFilter] = useState(EMPTY_QUERY);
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
    const name = (id: string) => users.get(id)?.username ?? id;
    downloadCsv("kodama-log.csv", [
      [
        t("audit.time"),
        t("audit.action"),
        t("audit.by"),
        t("audit.target"),
        t("audit.detail"),
        "IP",
      ],
      ...all.map((entry) => [
        entry.timestamp,
        actionLabel(entry.action, t),
        entry.userId === null ? (entry.application ?? "") : name(entry.userId),
        name(entry.target),
        entry.detail ?? "",
        entry.address,
      ]),
    ]);
  };
  return (
    <>
      <AuditFilter filter={filter} onChange={setFilter} />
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
          // Entries have no ID, and the list only grows at its end.
          // biome-ignore lint/suspicious/noArrayIndexKey: see above
          <li key={i} className="py-2.5">
            <Entry entry={entry} />
          </li>
        ))}
      </ol>
      <LoadMore pages={pages} />
    </>
  );
}

function Entry({ entry }: { readonly entry: AuditEntry }) {
  const t = useT();
  const dates = useDates();
  const language = useCurrentLanguage();
  const size = useFormatSize();
  const at = new Date(entry.timestamp);
  return (
    <>
      <p className="flex flex-wrap gap-x-2">
        <span className="font-semibold">{actionLabel(entry.action, t)}</span>
        {USER_ACTIONS.test(entry.action) ? (
          <UserName userId={entry.target} />
        ) : entry.action === "slow_mode_changed" ? (
          <RoomName roomId={entry.target} />
        ) : ACTIONS_WITH_IDS.test(entry.action) ? null : ID.test(entry.target) ? (
          <UserName userId={entry.target} />
        ) : (
          <UserText text={entry.target} />
        )}
        {entry.detail !== undefined &&
          (INVITED.test(entry.detail) ? (
            <span>{t("audit.invited")}</span>
          ) : entry.action.endsWith("banned") ? (
            <RoomName roomId={entry.detail} />
          ) : entry.action === "slow_mode_changed" ? (
            <span>
              {Number(entry.detail) > 0
                ? duration(Number(entry.detail), language)
                : t("slowMode.off")}
            </span>
          ) : entry.action === "settings_changed" ? (
            <UserText text={describeSettingChanges(entry.detail, { t, language, size })} />
          ) : (
            <UserText text={entry.detail} />
          ))}
      </p>
      <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
        {entry.userId !== null && <UserName userId={entry.userId} />}
        {entry.application !== undefined && <UserText text={entry.application} />}
        <time dateTime={entry.timestamp} title={dates.full(at)}>
          {`${dates.date(at)} ${dates.time(at)}`}
        </time>
        <UserText text={entry.address} />
      </p>
    </>
  );
}

/** A newer server may report actions that this page does not know. */
function actionLabel(action: string, t: Translate): string {
  const known = ACTIONS.find((item) => item === action);
  return known === undefined ? action : t(`audit.${known}`);
}

function UserName({ userId }: { readonly userId: string }) {
  const name = useName(userId);
  // The target of some actions is the ID of something else.
  const isUnknown = useChatState((state) => state.hiddenUsers.has(userId));
  return <UserText text={isUnknown ? userId : name} />;
}

/** Falls back to the ID for a room that the administrator is not in. */
function RoomName({ roomId }: { readonly roomId: string }) {
  const t = useT();
  const room = useChatState((state) => state.rooms.get(roomId));
  return <UserText text={room ? roomTitle(room, t) : t("adminRooms.id", { roomId })} />;
}

/** Renders text supplied by a user or an integration. */
function UserText({ text }: { readonly text: string }) {
  return (
    <bdi translate="no" className="min-w-0 wrap-anywhere">
      {text}
    </bdi>
  );
}
