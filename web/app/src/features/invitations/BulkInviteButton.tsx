import { Suspense, useState } from "react";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { lazyComponent } from "../../ui/lazy";

const BulkInviteDialog = lazyComponent(() => import("./BulkInviteDialog"));

/** Opens the bulk invitation dialog. Shown only to administrators. */
export function BulkInviteButton() {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [open, setOpen] = useState(false);
  return (
    isAdmin && (
      <>
        <Button kind="quiet" onClick={() => setOpen(true)}>
          {t("bulkInvite.open")}
        </Button>
        <Suspense>{open && <BulkInviteDialog onClose={() => setOpen(false)} />}</Suspense>
      </>
    )
  );
}
