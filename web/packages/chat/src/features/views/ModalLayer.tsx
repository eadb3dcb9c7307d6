import { lazyComponent } from "@kodama/ui";
import { useTabId } from "@kodama/ui/browser";
import { Suspense } from "react";

const Modals = lazyComponent(() => import("./Modals"));

/** Loads the code for modals once this tab has used a bot. */
export function ModalLayer() {
  const { id } = useTabId();
  return <Suspense>{id && <Modals tabId={id} />}</Suspense>;
}
