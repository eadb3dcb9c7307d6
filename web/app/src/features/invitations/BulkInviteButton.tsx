import { usePermission } from "@kodama/chat";
import { useCommandContext } from "@kodama/chat/commands";
import { Button, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

const BulkInviteDialog = lazyComponent(() => import("./BulkInviteDialog"));

/** Opens the bulk invitation dialog. For administrators and user managers. */
export function BulkInviteButton() {
  const t = useT();
  const mayInvite = usePermission("invite_members");
  const { showDialog } = useCommandContext();
  return (
    mayInvite && (
      <Button
        kind="quiet"
        onClick={() => void showDialog((close) => <BulkInviteDialog onClose={close} />)}
      >
        {t("bulkInvite.open")}
      </Button>
    )
  );
}
