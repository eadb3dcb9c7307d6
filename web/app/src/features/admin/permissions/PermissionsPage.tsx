import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { ConfigForm } from "../config/ConfigForm";
import { TeamChoice } from "../settings/TeamFields";
import { TeamSettings, useTeamSettings } from "../settings/TeamSettings";
import { allGroups } from "./allGroups";
import { PermissionRow } from "./PermissionRow";

/** The permission table. */
export default function PermissionsPage() {
  return (
    <TeamSettings>
      <PermissionsForm />
    </TeamSettings>
  );
}

function PermissionsForm() {
  const t = useT();
  const team = useTeamSettings().saved;
  const {
    client: { api },
    store,
  } = useChat();
  const loaded = useLoad((signal) => allGroups(api, signal), [api]);
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const groups = loaded.value;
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
        <PermissionRow name="use-model" groups={groups} />
        <TeamChoice
          name="emoji"
          label={t("team.emoji")}
          options={{ members: t("team.members"), admins: t("team.admins") }}
        />
        <TeamChoice
          name="roomRetention"
          label={t("team.keep.rooms")}
          options={{ owners: t("team.keep.owners"), admins: t("team.admins") }}
        />
      </div>
    </ConfigForm>
  );
}
