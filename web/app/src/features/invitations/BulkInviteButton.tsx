import { Suspense, useState } from "react";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { later } from "../../ui/lazy";

const ListDialog = later(() => import("./BulkInviteDialog"));

/** For administrators: to invite everybody in a list. */
export function ListButton() {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [open, setOpen] = useState(false);
  return (
    isAdmin && (
      <>
        <Button kind="quiet" onClick={() => setOpen(true)}>
          {t("list.open")}
        </Button>
        <Suspense>{open && <ListDialog onClose={() => setOpen(false)} />}</Suspense>
      </>
    )
  );
}
