import { use } from "react";
import { useChat } from "../../../chat/context";
import { HealthProblemsContext } from "./HealthProblems";
import { MaintenanceCards } from "./MaintenanceCards";
import { useMetrics } from "./useMetrics";

/** A summary of disk, backup, certificate and version status, for the administration page. */
export default function MaintenanceSummary() {
  const { client } = useChat();
  const problems = use(HealthProblemsContext);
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
