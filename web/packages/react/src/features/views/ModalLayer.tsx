import { Suspense } from "react";
import { useTabId } from "../../browser/tabId";
import { lazyComponent } from "../../ui/lazy";

const Modals = lazyComponent(() => import("./Modals"));

/** Loads the code for modals once this tab has used a bot. */
export function ModalLayer() {
  const { id } = useTabId();
  return <Suspense>{id && <Modals tabId={id} />}</Suspense>;
}
