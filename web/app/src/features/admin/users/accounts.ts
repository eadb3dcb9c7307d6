import { useChatState } from "@kodama/chat";
import type { UserAccount } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { FILTERS } from "./userView";

const DEACTIVATION_SOURCES = [
  "admin",
  "cli",
  "api_key",
  "user_manager",
  "scim",
  "ldap",
  "expiry",
  "import",
  "unknown",
] as const;

function roleOf({ bot, admin, userManager, guest }: UserAccount) {
  if (bot || guest) {
    return bot ? "bot" : "guest";
  }
  return admin ? "admin" : userManager ? "user_manager" : "member";
}

/** Returns the texts that the table and the CSV file show for a user. */
export function describeAccount(user: UserAccount, t: Translate) {
  const source = FILTERS.source.find((known) => known === user.source);
  return {
    role: t(`userValue.${roleOf(user)}`),
    status: t(user.deactivated ? "userValue.deactivated" : "userValue.active"),
    deactivatedBy: (user.deactivatedBy ?? []).map((name) => {
      const known = DEACTIVATION_SOURCES.find((each) => each === name);
      return known ? t(`userValue.${known}`) : name;
    }),
    twoFactor:
      user.twoFactor === undefined ? "" : t(user.twoFactor ? "userValue.on" : "userValue.off"),
    source: source ? t(`userValue.${source}`) : (user.source ?? ""),
  };
}

export function canUserManagerReactivate({ deactivatedBy = [] }: UserAccount): boolean {
  return deactivatedBy.every((source) => source === "user_manager" || source === "expiry");
}

/** Returns a test for the accounts that the table may change: never one's own, and for a user manager only members and guests. */
export function useCanManage(): (user: UserAccount) => boolean {
  const self = useChatState((state) => state.self);
  return (user) =>
    user.userId !== self.userId &&
    (self.admin === true || ["member", "guest"].includes(roleOf(user)));
}
