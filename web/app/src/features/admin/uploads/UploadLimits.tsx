import { useFormatSize, useT } from "@kodama/ui/i18n";
import { TeamNumber } from "../settings/TeamFields";

const MEGABYTE = 1024 * 1024;
/** Decimal, like all file sizes shown in the web app. */
const GIGABYTE = 1e9;
const SIZES = [10, 25, 100, 250, 1000].map((size) => size * MEGABYTE);
const USER_QUOTAS = [0, 1, 5, 20, 100].map((size) => size * GIGABYTE);
const QUOTAS = [0, 50, 100, 500, 1000, 5000].map((size) => size * GIGABYTE);

/** The maximum file size and the storage quotas. */
export function UploadLimits() {
  const t = useT();
  const fileSize = useFormatSize();
  const quota = (bytes: number) =>
    bytes === 0 ? t("team.quota.none") : t("team.quota.most", { size: fileSize(bytes) });
  return (
    <div className="-mt-3 divide-y divide-line border-b border-line">
      <TeamNumber
        name="maxFileSize"
        label={t("team.size")}
        presets={SIZES}
        format={(bytes) => t("team.size.count", { count: Math.round(bytes / MEGABYTE) })}
      />
      <TeamNumber
        name="fileQuotaPerPerson"
        label={t("team.quota.person")}
        presets={USER_QUOTAS}
        format={quota}
      />
      <TeamNumber name="fileQuota" label={t("team.quota")} presets={QUOTAS} format={quota} />
    </div>
  );
}
