import { useChat } from "../../../chat/context";
import { MaintenanceCards } from "./MaintenanceCards";
import { useMetrics } from "./useMetrics";

/** Disk, backup, certificate and version, for a page about something else. */
export default function MaintenanceSummary() {
  const { processes, skewMs, status, files } = useMetrics(useChat().client);
  return (
    status === "watching" && (
      <MaintenanceCards processes={processes} nowMs={Date.now() + skewMs} files={files} />
    )
  );
}
