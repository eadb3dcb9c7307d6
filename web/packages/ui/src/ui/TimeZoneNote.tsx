import { useT } from "../i18n/i18n";
import { deviceTimeZone } from "../i18n/localTime";
import { Button } from "./Button";

/** Names a stored time zone that is not the device's, and offers to replace it. */
export function TimeZoneNote({
  zone,
  onChange,
}: {
  readonly zone: string;
  readonly onChange: (zone: string) => void;
}) {
  const t = useT();
  return zone === deviceTimeZone() ? null : (
    <div className="mt-2 flex flex-wrap items-center gap-2 text-fine text-ink-soft">
      <p>{t("time.zone", { zone: zone.replaceAll("_", " ") })}</p>
      <Button size="small" onClick={() => onChange(deviceTimeZone())}>
        {t("time.useDeviceZone")}
      </Button>
    </div>
  );
}
