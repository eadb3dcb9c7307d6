import { useChat } from "../../../chat/context";
import { UpkeepCards } from "./MaintenanceCards";
import { useMetrics } from "./useMetrics";

/** Disk, backup, certificate and version, for a page about something else. */
export default function Glance() {
  const { processes, skewMs, status, files } = useMetrics(useChat().client);
  return (
    status === "watching" && (
      <UpkeepCards processes={processes} nowMs={Date.now() + skewMs} files={files} />
    )
  );
}
