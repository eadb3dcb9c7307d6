import { useName } from "@kodama/chat";
import type { AuditEntry } from "@kodama/client";
import { type Translate, useCurrentLanguage, useDates, useFormatSize, useT } from "@kodama/ui/i18n";
import { duration } from "../../../i18n/duration";
import { ACTIONS } from "./actions";
import { FieldChange } from "./FieldChange";
import { ChannelName, RoomName, UserName, UserText } from "./names";
import { describeSettingChanges } from "./settingChanges";

/** Actions whose target is a user ID. */
const USER_ACTIONS =
  /^(user|admin|reset|password|identity|second|recovery|passkey|room_handed|group_member|member|message_sent|signed|token|credential|data_exported|delivery|bot|assistant|hold)(_|$)/;
/** The target of an email is a user ID, or an address without an account. */
const ID = /^\d+$/;
/** Actions whose target is the ID of an invitation, room, group or report, which is meaningless to readers. */
const ACTIONS_WITH_IDS = /^(invite|room|group|message|report|reported|directory)_/;
/** Actions whose target is a name, even if it consists of digits. */
const ACTIONS_WITH_NAMES = /^(api_key|emoji|sign_in_refused)/;
/** A registration by invitation. The invitation's ID appears only in the exported log. */
const INVITED = /^invitation \d+$/;

/** The sign-in method, by the first path segment after `/auth`. */
const METHODS = [
  ["login", "password"],
  ["two-factor", "twoFactor"],
  ["second-step", "twoFactor"],
  ["passkeys", "passkey"],
  ["identity", "sso"],
  ["qr-code", "qr"],
  ["reset", "reset"],
] as const;

/** One entry: the action and its target, the old and new values, and the actor. */
export function AuditItem({ entry }: { readonly entry: AuditEntry }) {
  const t = useT();
  const dates = useDates();
  const at = new Date(entry.timestamp);
  const { action, changes = [], rooms = [] } = entry;
  const method = METHODS.find(([segment]) => segment === entry.operation?.split("/")[2])?.[1];
  return (
    <>
      <p className="flex flex-wrap gap-x-2">
        <span className="font-semibold">{actionLabel(action, t)}</span>
        <Target entry={entry} />
        <Detail entry={entry} />
        {method !== undefined && (action === "signed_in" || action === "sign_in_refused") && (
          <span className="text-ink-soft">{t(`audit.method.${method}`)}</span>
        )}
        {!changes.some(({ field }) => field.endsWith("room_ids")) &&
          rooms.map((room) => (
            <span
              key={room.roomId}
              className="min-w-0 rounded border border-line px-1.5 text-ink-soft"
            >
              <RoomName {...room} />
            </span>
          ))}
      </p>
      <div className="flex flex-wrap gap-x-4 text-sm text-ink-soft">
        {changes.map((change) => (
          <FieldChange key={change.field} entry={entry} change={change} />
        ))}
      </div>
      <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
        {entry.userId !== null && <UserName userId={entry.userId} />}
        {entry.application !== undefined && <UserText text={entry.application} />}
        {entry.issuerId !== undefined && <Issuer userId={entry.issuerId} />}
        <time dateTime={entry.timestamp} title={dates.full(at)}>
          {`${dates.date(at)} ${dates.time(at)}`}
        </time>
        <UserText text={entry.address} />
        {entry.lastRepeatedAt !== undefined && (
          <span>
            {t("audit.repeats", {
              count: entry.repeats ?? 0,
              time: dates.full(new Date(entry.lastRepeatedAt)),
            })}
          </span>
        )}
      </p>
    </>
  );
}

function Target({ entry: { action, target, rooms } }: { readonly entry: AuditEntry }) {
  if (target === "" || rooms?.some((room) => room.roomId === target)) {
    return null;
  }
  if (USER_ACTIONS.test(action)) {
    return <UserName userId={target} />;
  }
  if (ACTIONS_WITH_IDS.test(action)) {
    return null;
  }
  if (action === "slow_mode_changed") {
    return <ChannelName roomId={target} />;
  }
  return ID.test(target) && !ACTIONS_WITH_NAMES.test(action) ? (
    <UserName userId={target} />
  ) : (
    <UserText text={target} />
  );
}

/** Returns the detail, unless it only repeats the changes or the rooms. */
export function ownDetail({ action, detail, changes = [], rooms }: AuditEntry): string | undefined {
  const repeats =
    rooms === undefined
      ? /^(settings|bot)_changed$/.test(action) && changes.length > 0
      : /banned$|^(slow_mode|retention|room_handed)_/.test(action);
  const field = detail?.split(/[:;]/)[0];
  return repeats || field === "room_id" || changes.some((change) => change.field === field)
    ? undefined
    : detail;
}

function Detail({ entry }: { readonly entry: AuditEntry }) {
  const t = useT();
  const language = useCurrentLanguage();
  const size = useFormatSize();
  const detail = ownDetail(entry);
  // The ID of a revoked credential appears only in the exported log.
  if (detail === undefined || entry.action === "credential_revoked") {
    return null;
  }
  if (INVITED.test(detail)) {
    return <span>{t("audit.invited")}</span>;
  }
  if (entry.action.endsWith("banned")) {
    return <ChannelName roomId={detail} />;
  }
  if (entry.action === "slow_mode_changed") {
    return <span>{detail === "0" ? t("slowMode.off") : duration(Number(detail), language)}</span>;
  }
  return (
    <UserText
      text={
        entry.action === "settings_changed"
          ? describeSettingChanges(detail, { t, language, size })
          : detail
      }
    />
  );
}

function Issuer({ userId }: { readonly userId: string }) {
  const t = useT();
  return <span>{t("audit.issuedBy", { name: useName(userId) })}</span>;
}

/** A newer server may report actions that this page does not know. */
export function actionLabel(action: string, t: Translate): string {
  const known = ACTIONS.find((item) => item === action);
  return known === undefined ? action : t(`audit.${known}`);
}
