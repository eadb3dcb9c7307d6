import type { Session } from "@kodama/client";
import OperationsPage from "../features/admin/operations/OperationsPage";
import { Calls } from "../features/calls/Calls";

/** The operations page fills the window, below the call bar. */
export default function OperationsLayout({ session }: { readonly session: Session }) {
  return (
    <div className="flex h-full flex-col">
      <Calls />
      <OperationsPage session={session} />
    </div>
  );
}
