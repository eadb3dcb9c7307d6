import { useChat } from "@kodama/chat";
import { type PlainKey, useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { formatQuantity, parseQuantity } from "../config/quantities";
import { allGroups } from "../permissions/allGroups";
import { UserText } from "./names";
import { isOneOf } from "./settingChanges";

/** The labels of the policies and limits. The log shows other runtime settings by their key. */
export const RUNTIME_LABELS: Readonly<Record<string, PlainKey>> = {
  "permissions.create-channels": "permissions.create-channels",
  "permissions.invite-members": "permissions.invite-members",
  "permissions.invite-guests": "permissions.invite-guests",
  "permissions.export-rooms": "permissions.export-rooms",
  "permissions.add-webhooks": "permissions.add-webhooks",
  "permissions.connect-assistants": "permissions.connect-assistants",
  "permissions.use-model": "permissions.use-model",
  "sign-in.sso-only": "signInPolicy.ssoOnly",
  "sign-in.exempt-guests": "signInPolicy.guests",
  "sign-in.emergency-admins": "signInPolicy.emergency",
  "sign-in.sso-registration": "signInPolicy.registration",
  "sign-in.require-two-factor": "signInPolicy.twoFactor",
  "sign-in.max-session-age": "signInPolicy.age",
  "sign-in.min-password-length": "signInPolicy.length",
  "network.allowed": "network.title",
  "uploads.allowed-types": "uploads.types",
  "uploads.clamd": "uploads.clamd",
  "uploads.max-scan-size": "uploads.size",
  "uploads.scan-timeout": "uploads.timeout",
  "api-keys.max-lifetime": "apiKeys.max",
  "ldap.sync.interval": "config.ldap.sync.interval",
  "mail.host": "config.mail.host",
  "mail.from": "config.mail.from",
  "mail.missed-delay": "config.mail.missed-delay",
};

/** The value of a setting in `RUNTIME_LABELS`, in the words of its form. */
export function RuntimeValue({ field, value }: { readonly field: string; readonly value: string }) {
  const t = useT();
  const language = useCurrentLanguage();
  const quantity = parseQuantity(value);
  if (value.startsWith("groups:")) {
    return <GroupNames ids={value.slice("groups:".length).split(",")} />;
  }
  if (field.startsWith("permissions.") && isOneOf(value, ["everyone", "admins", "nobody"])) {
    return <span>{t(`permissions.${value}`)}</span>;
  }
  if (field.endsWith("two-factor") && isOneOf(value, ["everyone", "admins", "none"])) {
    return <span>{t(`signInPolicy.twoFactor.${value}`)}</span>;
  }
  if (isOneOf(value, ["true", "false"])) {
    return <span>{t(value === "true" ? "team.on" : "team.off")}</span>;
  }
  return <UserText text={quantity ? formatQuantity(quantity, language) : value} />;
}

function GroupNames({ ids }: { readonly ids: readonly string[] }) {
  const t = useT();
  const { api } = useChat().client;
  const groups = useLoad((signal) => allGroups(api, signal), [api]).value;
  const nameOf = (id: string) =>
    groups?.find(({ groupId }) => groupId === id.trim())?.name ?? t("permissions.groups.deleted");
  return <UserText text={groups ? ids.map(nameOf).join(", ") : t("permissions.groups")} />;
}
