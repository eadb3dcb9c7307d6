import type { AuditEntry, KodamaApi } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { actionLabel, ownDetail } from "./AuditItem";

/** The server's limit for one request. */
const MAX_IDS = 100;
const ID = /^[1-9]\d{0,18}$/;
const USER_FIELD = /^(owner|inviter|author|member)_ids?$/;

/** Returns the rows of the exported log, with the current names of users and rooms. */
export async function auditRows(
  api: Pick<KodamaApi, "users">,
  entries: readonly AuditEntry[],
  t: Translate,
): Promise<readonly (readonly string[])[]> {
  const usernames = await loadUsernames(api, entries);
  const name = (id: string) => usernames.get(id) || id;
  const names = (field: string, value: string) =>
    USER_FIELD.test(field) ? value.split(", ").map(name).join(", ") : value;
  return [
    [
      t("audit.time"),
      t("audit.action"),
      t("audit.by"),
      t("audit.target"),
      t("audit.detail"),
      "IP",
      t("audit.rooms"),
      t("audit.operation"),
    ],
    ...entries.map((entry) => [
      entry.timestamp,
      actionLabel(entry.action, t),
      joinKnown([
        entry.userId && name(entry.userId),
        entry.application,
        entry.issuerId && t("audit.issuedBy", { name: name(entry.issuerId) }),
      ]),
      entry.rooms?.find(({ roomId }) => roomId === entry.target)?.name ?? name(entry.target),
      joinKnown([
        ownDetail(entry),
        ...(entry.changes ?? []).map(
          ({ field, before = "", after = "" }) =>
            `${field}: ${before && `${names(field, before)} → `}${names(field, after)}`,
        ),
        entry.lastRepeatedAt &&
          t("audit.repeats", { count: entry.repeats ?? 0, time: entry.lastRepeatedAt }),
      ]),
      entry.address,
      joinKnown(
        (entry.rooms ?? []).map((room) =>
          room.name ? `${room.name} (${room.roomId})` : room.roomId,
        ),
      ),
      entry.operation ?? "",
    ]),
  ];
}

async function loadUsernames(api: Pick<KodamaApi, "users">, entries: readonly AuditEntry[]) {
  const mentioned = entries.flatMap(({ userId, issuerId, target, changes = [] }) => [
    userId,
    issuerId,
    target,
    ...changes
      .filter(({ field }) => USER_FIELD.test(field))
      .flatMap(({ before = "", after = "" }) => `${before}, ${after}`.split(", ")),
  ]);
  const ids = [...new Set(mentioned)].filter((id): id is string => ID.test(id ?? ""));
  const usernames = new Map<string, string>();
  for (let start = 0; start < ids.length; start += MAX_IDS) {
    for (const { userId, username } of await api.users(ids.slice(start, start + MAX_IDS))) {
      usernames.set(userId, username);
    }
  }
  return usernames;
}

function joinKnown(parts: readonly (string | null | undefined)[]): string {
  return parts.filter(Boolean).join("; ");
}
