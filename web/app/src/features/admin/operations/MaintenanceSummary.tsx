import { useChat } from "../../../chat/context";
import { MaintenanceCards } from "./MaintenanceCards";
import { useMetrics } from "./useMetrics";

/** A summary of disk, backup, certificate and version status, for embedding in other pages. */
export default function MaintenanceSummary() {
  const { processes, skewMs, status, files } = useMetrics(useChat().client);
  return (
    status === "watching" && (
      <MaintenanceCards processes={processes} nowMs={Date.now() + skewMs} files={files} />
    )
  );
}
