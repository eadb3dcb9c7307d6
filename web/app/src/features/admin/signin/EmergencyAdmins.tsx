import { useChat } from "@kodama/chat";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, usePages } from "@kodama/ui/requests";
import { useCallback } from "react";
import { LockedNote } from "../config/ConfigFields";
import { useConfigValue } from "../config/ConfigForm";

const ACTIVE_ADMINS = { role: "admin", status: "active", sort: "name" } as const;

/** Chooses administrators by name. The setting stores their IDs, because usernames can change. */
export function EmergencyAdmins() {
  const t = useT();
  const { admin } = useChat().client.api;
  const { value, locked, set } = useConfigValue("sign-in.emergency-admins");
  const admins = usePages(
    useCallback(
      async (cursor: string | undefined, signal: AbortSignal) => {
        const page = await admin.people({ ...ACTIVE_ADMINS, cursor }, { signal });
        return { items: page.users, nextCursor: page.nextCursor };
      },
      [admin],
    ),
  );
  const chosen = value.split(/[\s,]+/).filter((id) => id !== "");
  const names = new Map(
    admins.items.map((user) => [user.userId, `${user.displayName} (@${user.username})`]),
  );
  const isComplete = !admins.loading && admins.failure == null && !admins.loadMore;
  const toggle = (id: string) =>
    set((chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]).join(","));
  return (
    <fieldset className="min-w-0">
      <legend>{t("signInPolicy.emergency")}</legend>
      <p className="phrases text-fine text-ink-faint">{t("signInPolicy.emergency.hint")}</p>
      {[...new Set([...names.keys(), ...(isComplete ? chosen : [])])].map((id) => (
        <label key={id} className="flex min-h-9 items-center gap-2 wrap-anywhere">
          <input
            type="checkbox"
            checked={chosen.includes(id)}
            disabled={locked}
            onChange={() => toggle(id)}
            className="size-4 shrink-0 accent-ink"
          />
          <bdi translate="no">{names.get(id) ?? t("signInPolicy.emergency.former", { id })}</bdi>
        </label>
      ))}
      <LoadStatus of={admins} />
      {admins.loadMore && (
        <Button onClick={admins.loadMore}>{t("signInPolicy.emergency.more")}</Button>
      )}
      {locked && <LockedNote />}
    </fieldset>
  );
}
