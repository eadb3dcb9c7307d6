import { useChatState } from "@kodama/chat";
import { lazyComponent } from "@kodama/ui";
import { Suspense } from "react";
import { useDismissed } from "./choices";

const PendingChecklist = lazyComponent(() => import("./PendingChecklist"));

/**
 * Shows an administrator the setup checklist until the server is ready.
 * Other users load no script and send no request for it.
 */
export function HomeChecklist({
  compact = false,
}: {
  /** Shows only the progress, for a narrow list. */
  readonly compact?: boolean;
}) {
  const isAdmin = useChatState((state) => state.self.admin === true);
  const isHidden = useDismissed((names) => names.includes("home"));
  return (
    isAdmin &&
    !isHidden && (
      <Suspense>
        <PendingChecklist compact={compact} />
      </Suspense>
    )
  );
}
