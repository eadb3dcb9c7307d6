import { usePermission } from "@kodama/chat";
import { Button, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useState } from "react";

const BulkInviteDialog = lazyComponent(() => import("./BulkInviteDialog"));

/** Opens the bulk invitation dialog. For administrators and user managers. */
export function BulkInviteButton() {
  const t = useT();
  const mayInvite = usePermission("invite_members");
  const [open, setOpen] = useState(false);
  return (
    mayInvite && (
      <>
        <Button kind="quiet" onClick={() => setOpen(true)}>
          {t("bulkInvite.open")}
        </Button>
        <Suspense>{open && <BulkInviteDialog onClose={() => setOpen(false)} />}</Suspense>
      </>
    )
  );
}
