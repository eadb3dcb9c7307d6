import { Suspense, useState } from "react";
import { usePermission } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { lazyComponent } from "../../ui/lazy";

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
