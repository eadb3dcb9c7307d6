import type { AuditChange, AuditEntry } from "@kodama/client";
import { useCurrentLanguage, useDates, useFormatSize, useT } from "@kodama/ui/i18n";
import { duration } from "../../../i18n/duration";
import { ChannelName, RoomName, UserName, UserText } from "./names";
import { RUNTIME_LABELS, RuntimeValue } from "./runtimeSettings";
import { type Formatters, isOneOf, SETTINGS } from "./settingChanges";

/** The fields that have a label. Others are shown by name. */
const FIELDS = [
  "name",
  "username",
  "display_name",
  "email",
  "job_title",
  "department",
  "phone",
  "handle",
  "topic",
  "room_type",
  "role",
  "direct",
  "owner_id",
  "inviter_id",
  "author_id",
  "member_ids",
  "linked_room_ids",
  "unlinked_room_ids",
  "posts_from",
  "members_manage",
  "events_from",
  "slow_mode_s",
  "guest",
  "guest_expires_in",
  "expires_at",
  "max_uses",
  "rights",
  "protocol",
  "features",
  "subscriptions",
  "host",
  "commands",
  "added_words",
  "removed_words",
  "seq",
  "format",
  "export_id",
  "file",
  "destination",
  "count",
  "reason",
] as const;

const MAX_LISTED_USERS = 10;

/** A field with its old and new value. */
export function FieldChange({
  entry,
  change: { field, before, after },
}: {
  readonly entry: AuditEntry;
  readonly change: AuditChange;
}) {
  const t = useT();
  const dates = useDates();
  const formatters = { t, language: useCurrentLanguage(), size: useFormatSize() };
  const setting = /^(settings|retention)_changed$/.test(entry.action) ? SETTINGS[field] : undefined;
  const label = field === "default_channels" ? "team.defaults" : RUNTIME_LABELS[field];
  const show = (value: string | undefined) => {
    if (value === undefined) {
      return t("audit.unset");
    }
    if (field.endsWith("room_ids")) {
      return value.split(", ").map((roomId, i) => (
        <span key={roomId}>
          {i > 0 && <span>{", "}</span>}
          <RoomName
            roomId={roomId}
            name={entry.rooms?.find((room) => room.roomId === roomId)?.name}
          />
        </span>
      ));
    }
    if (field === "default_channels") {
      return value.split(", ").map((roomId, i) => (
        <span key={roomId}>
          {i > 0 && <span>{", "}</span>}
          <ChannelName roomId={roomId} />
        </span>
      ));
    }
    if (field === "sign-in.emergency-admins") {
      return <Users list={value.split(/[\s,]+/).join(", ")} />;
    }
    if (label) {
      return <RuntimeValue field={field} value={value} />;
    }
    if (isOneOf(field, ["owner_id", "inviter_id", "author_id", "member_ids"])) {
      return <Users list={value} />;
    }
    return field === "expires_at" ? (
      dates.full(new Date(value))
    ) : (
      <UserText text={setting?.(value, formatters)[1] ?? formatValue(field, value, formatters)} />
    );
  };
  return (
    <p className="min-w-0">
      <span>
        {setting?.("0", formatters)[0] ??
          (isOneOf(field, FIELDS) ? t(`audit.field.${field}`) : label ? t(label) : field)}
      </span>
      {(before ?? after) !== undefined && (
        <>
          <span>{": "}</span>
          {before !== undefined && (
            <>
              <bdi>{show(before)}</bdi>
              <span className="inline-block whitespace-pre rtl:-scale-x-100">{" → "}</span>
            </>
          )}
          <bdi className="text-ink">{show(after)}</bdi>
        </>
      )}
    </p>
  );
}

/** The server ends a long list with the number of omitted IDs, such as `+25`. */
function Users({ list }: { readonly list: string }) {
  const t = useT();
  const [listed = "", omitted = 0] = list.split(", +");
  const ids = listed.split(", ");
  const count = ids.length + Number(omitted) - MAX_LISTED_USERS;
  return (
    <>
      {ids.slice(0, MAX_LISTED_USERS).map((id, i) => (
        <span key={id}>
          {i > 0 && <span>{", "}</span>}
          <UserName userId={id} />
        </span>
      ))}
      {count > 0 && <span>{` ${t("audit.more", { count })}`}</span>}
    </>
  );
}

function formatValue(field: string, value: string, { t, language }: Formatters): string {
  switch (field) {
    case "guest":
    case "direct":
    case "members_manage":
      return t(value === "true" ? "audit.yes" : "audit.no");
    case "slow_mode_s":
    case "guest_expires_in":
      return value === "0" ? t("slowMode.off") : duration(Number(value), language);
    case "role":
      return isOneOf(value, ["owner", "admin", "member"]) ? t(`role.${value}`) : value;
    case "posts_from":
    case "events_from":
      return isOneOf(value, ["members", "admins"]) ? t(`team.${value}`) : value;
    case "room_type":
      return t(value === "channel" ? "audit.public" : "audit.private");
    case "reason":
      return value === "token_reused" ? t("audit.tokenReused") : value;
    default:
      return value;
  }
}
