import { useChat } from "../../../chat/context";
import { MaintenanceCards } from "./MaintenanceCards";
import { useHealthProblems } from "./useHealthProblems";
import { useMetrics } from "./useMetrics";

/** A summary of disk, backup, certificate and version status, for embedding in other pages. */
export default function MaintenanceSummary() {
  const { client } = useChat();
  const problems = useHealthProblems(client);
  const { processes, skewMs, status, files } = useMetrics(client);
  return (
    status === "watching" && (
      <MaintenanceCards
        processes={processes}
        problems={problems}
        nowMs={Date.now() + skewMs}
        files={files}
      />
    )
  );
}
