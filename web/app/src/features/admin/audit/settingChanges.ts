import type { Language, Translate } from "../../../i18n/i18n";
import { span } from "../../compliance/RetentionField";
import { duration } from "../settings/settings";

export interface Speaks {
  readonly t: Translate;
  readonly language: Language;
  readonly size: (bytes: number) => string;
}

/** What each choice for the team is called, and its value, which the log has as the wire spells them. */
const CHOICES: Readonly<Record<string, (value: string, speaks: Speaks) => readonly string[]>> = {
  name: (value, { t }) => [t("team.name"), value],
  registration: (value, { t }) => [
    t("team.registration"),
    isOneOf(value, ["open", "invite", "closed"]) ? t(`team.registration.${value}`) : value,
  ],
  invites: (value, speaks) => [speaks.t("team.invites"), who(value, speaks)],
  emoji: (value, speaks) => [speaks.t("team.emoji"), who(value, speaks)],
  edit_window_s: (value, { t, language }) => [
    t("team.edit"),
    value === "0" ? t("team.edit.always") : duration(Number(value), language),
  ],
  max_file_size: (value, { t, size }) => [t("team.size"), size(Number(value))],
  retention_days: (value, { t, language }) => [
    t("keep.label"),
    value === "0" ? t("keep.forever") : span(Number(value), language),
  ],
  room_retention: (value, speaks) => [speaks.t("team.keep.rooms"), who(value, speaks)],
  email_domains: (value, { t }) => [t("team.domains"), value.replace(/^\[|\]$/g, "") || "–"],
  file_quota: (value, speaks) => [speaks.t("team.quota"), quota(value, speaks)],
  file_quota_per_person: (value, speaks) => [speaks.t("team.quota.person"), quota(value, speaks)],
};

const NEXT = new RegExp(`, (?=(?:${Object.keys(CHOICES).join("|")}): )`);

/** Says in words which choices were made for the team; what a later server writes stays as it is. */
export function told(detail: string, speaks: Speaks): string {
  return detail
    .split(NEXT)
    .map((change) => {
      const [, key = "", value = ""] = /^(\w+): (.*)$/s.exec(change) ?? [];
      return CHOICES[key]?.(value, speaks).join(": ") ?? change;
    })
    .join(" · ");
}

function who(value: string, { t }: Speaks): string {
  const words = { members: "team.members", admins: "team.admins", owners: "team.keep.owners" };
  return isOneOf(value, ["members", "admins", "owners"])
    ? t(words[value] as "team.members")
    : value;
}

function quota(value: string, { t, size }: Speaks): string {
  return value === "0" ? t("team.quota.none") : size(Number(value));
}

function isOneOf<const T extends string>(value: string, known: readonly T[]): value is T {
  return (known as readonly string[]).includes(value);
}
