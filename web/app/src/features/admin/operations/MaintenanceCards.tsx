import type { HealthProblem, StoredFiles } from "@kodama/client";
import { cx } from "@kodama/ui";
import { useDates, useFormatSize, useT } from "@kodama/ui/i18n";
import { CircleAlert, CircleCheck, TriangleAlert } from "lucide-react";
import { filesLevel, type Level, maintenanceStatus } from "./maintenance";
import type { Process } from "./metrics";
import { formatBytes } from "./scale";

/**
 * Status cards for disk, version, certificate and backup.
 */
export function MaintenanceCards({
  processes,
  problems,
  nowMs,
  files = null,
}: {
  readonly processes: readonly Process[];
  readonly problems: readonly HealthProblem[] | null;
  /** The current time on the server's clock. */
  readonly nowMs: number;
  readonly files?: StoredFiles | null;
}) {
  const t = useT();
  const dates = useDates();
  const size = useFormatSize();
  const now = new Date(nowMs);
  const { disk, versions, certificate, backup } = maintenanceStatus(processes, problems);
  return (
    <dl className="grid gap-2 sm:grid-cols-2 md:gap-3 wide:grid-cols-5">
      {disk && (
        <Card
          label={t("ops.disk")}
          value={t("ops.disk.free", { free: formatBytes(disk.free) })}
          detail={t("ops.disk.total", { total: formatBytes(disk.total) })}
          level={disk.level}
        />
      )}
      {files && (
        <Card
          label={t("ops.files")}
          value={size(files.filesBytes)}
          detail={
            files.quota === undefined
              ? t("ops.files.count", { count: files.filesCount })
              : t("ops.files.quota", { all: size(files.quota) })
          }
          level={filesLevel(files)}
          advice={t(filesLevel(files) === "now" ? "ops.files.full" : "ops.files.much")}
        />
      )}
      <Card
        label={t("ops.backup")}
        value={backup.atMs === null ? t("ops.backup.none") : dates.day(new Date(backup.atMs), now)}
        detail={backup.atMs === null ? undefined : dates.time(new Date(backup.atMs))}
        level={backup.level}
        advice={backup.atMs === null ? t("ops.backup.unknown") : undefined}
      />
      {certificate ? (
        <Card
          label={t("ops.certificate")}
          value={dates.date(new Date(certificate.endsAtMs))}
          detail={t("ops.certificate.lastDay")}
          level={certificate.level}
        />
      ) : (
        <Card
          label={t("ops.certificate")}
          value={t(isSecureContext ? "ops.certificate.elsewhere" : "ops.certificate.none")}
          level={isSecureContext ? "good" : "soon"}
          advice={t("ops.certificate.needed")}
        />
      )}
      <Card
        label={t("ops.version")}
        value={versions.join(" · ") || "–"}
        level={versions.length > 1 ? "soon" : "good"}
        advice={t("ops.version.several")}
      />
    </dl>
  );
}

const ICONS = {
  unknown: null,
  good: <CircleCheck size={16} aria-hidden="true" className="text-ink-faint" />,
  soon: <TriangleAlert size={16} aria-hidden="true" />,
  now: <CircleAlert size={16} aria-hidden="true" />,
};

const TONES = {
  unknown: "border border-line",
  good: "border border-line",
  soon: "bg-warn-soft text-warn-ink",
  now: "bg-danger-soft text-danger",
};

function Card({
  label,
  value,
  detail,
  level,
  advice,
}: {
  readonly label: string;
  readonly value: string;
  readonly detail?: string | undefined;
  readonly level: Level;
  /** The recommended action. Hidden if the status is good. */
  readonly advice?: string | undefined;
}) {
  const well = level === "good";
  const icon = ICONS[level];
  return (
    <div className={cx("rounded-xl px-4 py-3", TONES[level])}>
      <dt className={cx("flex items-center justify-between text-xs", well && "text-ink-soft")}>
        <span>{label}</span>
        {icon}
      </dt>
      <dd className="mt-0.5">
        <p className="tabular">
          <bdi className="text-base font-bold">{value}</bdi>
          {detail && <span className="ms-2 inline-block text-xs">{detail}</span>}
        </p>
        {!well && advice && <p className="phrases mt-1 text-fine">{advice}</p>}
      </dd>
    </div>
  );
}
