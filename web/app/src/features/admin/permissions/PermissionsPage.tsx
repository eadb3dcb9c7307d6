import type { Group, KodamaApi } from "@kodama/client";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { LoadStatus } from "../../../requests/LoadStatus";
import { useLoad } from "../../../requests/useLoad";
import { ConfigForm } from "../config/ConfigForm";
import { PermissionRow } from "./PermissionRow";

/** The permission table. */
export default function PermissionsPage() {
  const t = useT();
  const {
    client: { api },
    store,
  } = useChat();
  const loaded = useLoad(
    (signal) => Promise.all([allGroups(api, signal), api.admin.settings({ signal })]),
    [api],
  );
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const [groups, team] = loaded.value;
  // If this fails, the next connection loads the administrator's own permissions.
  const reloadSelf = () =>
    api.me().then(
      (self) => store.setState({ self }),
      () => undefined,
    );
  return (
    <ConfigForm label={t("section.permissions")} onSaved={reloadSelf}>
      <p className="phrases text-ink-soft">{t("permissions.hint")}</p>
      <div className="divide-y divide-line border-y border-line">
        <PermissionRow name="create-channels" groups={groups} />
        <PermissionRow
          name="invite-members"
          groups={groups}
          fallback={team.invites === "members" ? "everyone" : "admins"}
          isFixed={team.fixed?.includes("invites") === true}
        />
        <PermissionRow name="invite-guests" groups={groups} />
        <PermissionRow name="export-rooms" groups={groups} />
        <PermissionRow name="add-webhooks" groups={groups} />
        <PermissionRow name="connect-assistants" groups={groups} />
      </div>
    </ConfigForm>
  );
}

async function allGroups(api: KodamaApi, signal: AbortSignal): Promise<readonly Group[]> {
  const groups: Group[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.admin.groups.list({ cursor, limit: 200 }, { signal });
    groups.push(...page.groups);
    cursor = page.nextCursor;
  } while (cursor !== undefined);
  return groups;
}
