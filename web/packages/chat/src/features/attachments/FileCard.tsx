import type { Attachment } from "@kodama/client";
import { cx, FileName } from "@kodama/ui";
import { useFormatSize, useT } from "@kodama/ui/i18n";
import { Download, FileText, FileX } from "lucide-react";
import { FileAnchor } from "./FileAnchor";
import { useFileLink } from "./fileLinks";

/** A file's name, size and download: the fallback for every kind of file. */
export function FileCard({
  file,
  problem,
  isFooter = false,
}: {
  readonly file: Attachment;
  /** Why the file is not shown or played. */
  readonly problem?: string | false;
  /** Whether it fills the bottom of a frame, instead of having its own. */
  readonly isFooter?: boolean;
}) {
  const t = useT();
  const size = useFormatSize();
  const [{ status }] = useFileLink(file.fileId);
  const isDeleted = status === "deleted";
  const note = isDeleted
    ? t("file.deleted")
    : problem && (status === "failed" ? t("file.retrying") : problem);
  const Icon = isDeleted ? FileX : FileText;
  return (
    <FileAnchor
      hasText
      file={file}
      className={cx(
        "flex min-h-12 items-center gap-2.5 px-3 py-1.5 text-start text-ink",
        isFooter
          ? "w-full -outline-offset-2"
          : "w-fit max-w-[min(20rem,100%)] rounded-lg border border-line bg-raise",
        !isDeleted && "hover:bg-hover",
      )}
    >
      {!isDeleted && (
        <Download
          size={16}
          role="img"
          aria-label={t("file.save", { name: file.name })}
          className="order-last shrink-0 text-ink-faint"
        />
      )}
      <Icon size={20} aria-hidden="true" className="shrink-0 text-ink-soft" />
      <span className="flex min-w-0 flex-1 flex-col leading-snug">
        <span aria-hidden={!isDeleted}>
          <FileName name={file.name} className="text-sm font-semibold" />
        </span>
        <span className="flex flex-wrap gap-x-2 text-xs text-ink-soft">
          <span>{size(file.size)}</span>
          {note && <span>{note}</span>}
        </span>
      </span>
    </FileAnchor>
  );
}
