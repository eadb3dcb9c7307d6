import { lazyComponent } from "@kodama/ui";
import { Suspense, useEffect } from "react";
import { closeMessageDialog, useMessageDialog } from "./openDialog";

const NamedDialog = lazyComponent(() => import("./NamedDialog"));

/** Renders the open dialog outside the message list, whose rows and menus can unmount at any time. */
export function MessageDialogs() {
  const { name, message } = useMessageDialog();
  useEffect(() => closeMessageDialog, []);
  return (
    <Suspense>
      {name && message && (
        <NamedDialog name={name} message={message} onClose={closeMessageDialog} />
      )}
    </Suspense>
  );
}
