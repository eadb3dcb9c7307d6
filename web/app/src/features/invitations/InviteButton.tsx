import { usePermission } from "@kodama/chat";
import { Button, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { UserPlus } from "lucide-react";
import { Suspense, useState } from "react";

const InviteDialog = lazyComponent(() => import("./InviteDialog"));

/** Opens the lazily loaded invitation dialog. */
export function InviteButton() {
  const t = useT();
  const mayInviteMembers = usePermission("invite_members");
  const mayInviteGuests = usePermission("invite_guests");
  const [open, setOpen] = useState(false);
  if (!mayInviteMembers && !mayInviteGuests) {
    return null;
  }
  return (
    <>
      <Button kind="primary" onClick={() => setOpen(true)}>
        <UserPlus size={16} aria-hidden="true" />
        <span>{t("invite.open")}</span>
      </Button>
      <Suspense>{open && <InviteDialog onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}
