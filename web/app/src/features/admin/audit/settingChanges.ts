import type { Language, Translate } from "@kodama/ui/i18n";
import { duration } from "../../../i18n/duration";
import { formatRetention } from "../../compliance/RetentionField";

export interface Formatters {
  readonly t: Translate;
  readonly language: Language;
  readonly size: (bytes: number) => string;
}

/** Formats the label and value of each setting, keyed by the wire name that the audit log uses. */
export const SETTINGS: Readonly<
  Record<string, (value: string, formatters: Formatters) => readonly string[]>
> = {
  name: (value, { t }) => [t("team.name"), value],
  registration: (value, { t }) => [
    t("team.registration"),
    isOneOf(value, ["open", "invite", "closed"]) ? t(`team.registration.${value}`) : value,
  ],
  invites: (value, formatters) => [
    formatters.t("team.invites"),
    describeAudience(value, formatters),
  ],
  emoji: (value, formatters) => [formatters.t("team.emoji"), describeAudience(value, formatters)],
  edit_window_s: (value, { t, language }) => [
    t("team.edit"),
    value === "0" ? t("team.edit.always") : duration(Number(value), language),
  ],
  max_file_size: (value, { t, size }) => [t("team.size"), size(Number(value))],
  retention_days: (value, { t, language }) => [
    t("retention.label"),
    value === "0" ? t("retention.forever") : formatRetention(Number(value), language),
  ],
  audit_retention_days: (value, { t, language }) => [
    t("audit.retention"),
    value === "0" ? t("retention.forever") : formatRetention(Number(value), language),
  ],
  room_retention: (value, formatters) => [
    formatters.t("team.keep.rooms"),
    describeAudience(value, formatters),
  ],
  email_domains: (value, { t }) => [t("team.domains"), value.replace(/^\[|\]$/g, "") || "–"],
  blocked_words: (value, { t }) => [t("words.title"), t("words.count", { count: Number(value) })],
  link_previews: (value, { t }) => [
    t("team.linkPreviews"),
    t(value === "true" ? "team.on" : "team.off"),
  ],
  offline_storage: (value, { t }) => [
    t("team.offlineStorage"),
    t(value === "true" ? "team.on" : "team.off"),
  ],
  meeting_url_template: (value, { t }) => [t("meetingLinks.template"), value || t("team.off")],
  file_quota: (value, formatters) => [formatters.t("team.quota"), quota(value, formatters)],
  file_quota_per_person: (value, formatters) => [
    formatters.t("team.quota.person"),
    quota(value, formatters),
  ],
};

const NEXT = new RegExp(`, (?=(?:${Object.keys(SETTINGS).join("|")}): )`);

/** Describes a settings change in words. Settings from a newer server are shown verbatim. */
export function describeSettingChanges(detail: string, formatters: Formatters): string {
  return detail
    .split(NEXT)
    .map((change) => {
      const [, key = "", value = ""] = /^(\w+): (.*)$/s.exec(change) ?? [];
      return SETTINGS[key]?.(value, formatters).join(": ") ?? change;
    })
    .join(" · ");
}

function describeAudience(value: string, { t }: Formatters): string {
  const words = { members: "team.members", admins: "team.admins", owners: "team.keep.owners" };
  return isOneOf(value, ["members", "admins", "owners"])
    ? t(words[value] as "team.members")
    : value;
}

function quota(value: string, { t, size }: Formatters): string {
  return value === "0" ? t("team.quota.none") : size(Number(value));
}

export function isOneOf<const T extends string>(value: string, known: readonly T[]): value is T {
  return (known as readonly string[]).includes(value);
}
