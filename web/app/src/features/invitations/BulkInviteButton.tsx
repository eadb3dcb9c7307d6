import { usePermission } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { Button } from "@kodama/react/internal/ui/Button";
import { lazyComponent } from "@kodama/react/internal/ui/lazy";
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
