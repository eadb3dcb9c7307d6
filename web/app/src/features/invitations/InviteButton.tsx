import { usePermission } from "@kodama/chat";
import { useCommandContext } from "@kodama/chat/commands";
import { Button, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { UserPlus } from "lucide-react";

const InviteDialog = lazyComponent(() => import("./InviteDialog"));

/** Opens the invitation dialog, which stays open if this button disappears. */
export function InviteButton() {
  const t = useT();
  const mayInviteMembers = usePermission("invite_members");
  const mayInviteGuests = usePermission("invite_guests");
  const { showDialog } = useCommandContext();
  if (!mayInviteMembers && !mayInviteGuests) {
    return null;
  }
  return (
    <Button
      kind="primary"
      onClick={() => void showDialog((close) => <InviteDialog onClose={close} />)}
    >
      <UserPlus size={16} aria-hidden="true" />
      <span>{t("invite.open")}</span>
    </Button>
  );
}
