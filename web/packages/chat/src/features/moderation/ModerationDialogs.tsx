import { lazyComponent } from "@kodama/ui";
import { Suspense, useEffect } from "react";
import { useOpenDialog } from "./actions";

const BlockDialog = lazyComponent(() => import("./BlockDialog"));
const ReportDialog = lazyComponent(() => import("./ReportDialog"));

const close = () => useOpenDialog.setState({}, true);

/** Renders the block and report dialogs once for the page, because the menus that open them close. */
export function ModerationDialogs() {
  const { userId, message } = useOpenDialog();
  useEffect(() => close, []);
  return (
    <Suspense>
      {userId && <BlockDialog userId={userId} onClose={close} />}
      {message && <ReportDialog message={message} onClose={close} />}
    </Suspense>
  );
}
