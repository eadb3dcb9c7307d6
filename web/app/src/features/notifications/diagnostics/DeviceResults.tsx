import type { DeviceDelivery } from "@kodama/client";
import { useDates, useT } from "@kodama/ui/i18n";
import { clientName } from "../../../browser/clientName";
import { storedPushDeviceId } from "../push";

/** The known results of a push. A newer server may report others. */
const OUTCOMES = [
  "accepted",
  "rejected",
  "gone",
  "unavailable",
  "misconfigured",
  "quiet_hours",
  "pending",
] as const;

/** Lists the result of a notification for each device. */
export function DeviceResults({ devices }: { readonly devices: readonly DeviceDelivery[] }) {
  return (
    <ul className="divide-y divide-line text-sm wrap-anywhere">
      {devices.map((device) => (
        <DeviceResult key={device.deviceId} device={device} />
      ))}
    </ul>
  );
}

function DeviceResult({ device }: { readonly device: DeviceDelivery }) {
  const t = useT();
  const dates = useDates();
  const name = clientName(device.client ?? "") || t("security.unknown");
  const outcome = OUTCOMES.find((known) => known === device.outcome);
  const withoutPush = t(device.push ? "diagnostics.push.none" : "diagnostics.push.off");
  const response = [device.at && dates.dateTime(new Date(device.at)), device.detail]
    .filter(Boolean)
    .join(" · ");
  return (
    <li className="py-2 text-ink-soft">
      <p className="font-semibold text-ink">
        {device.deviceId === storedPushDeviceId() ? t("diagnostics.here", { name }) : name}
      </p>
      <p>{outcome ? t(`diagnostics.push.${outcome}`) : (device.outcome ?? withoutPush)}</p>
      {response !== "" && <p className="text-fine">{response}</p>}
      {device.retryAt !== undefined && (
        <p>{t("diagnostics.retry", { when: dates.dateTime(new Date(device.retryAt)) })}</p>
      )}
      {device.received && <p>{t("diagnostics.received")}</p>}
    </li>
  );
}
