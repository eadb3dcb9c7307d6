import { isVoiceMessage } from "@kodama/chat/content";
import type { Attachment, FileMatch } from "@kodama/client";
import { plainName } from "@kodama/ui";
import { useFormatSize, useT } from "@kodama/ui/i18n";
import { FileThumbnail } from "../attachments/FileThumbnail";
import { fileTypeOf } from "./fileType";
import { Highlighted } from "./Highlighted";
import { highlightedExcerpt, highlightedName } from "./highlight";

/** A file in a search result: its thumbnail and name, and the excerpt and page of a match in its text. */
export function FoundFile({
  file,
  match,
  query,
}: {
  readonly file: Attachment;
  readonly match: FileMatch | undefined;
  readonly query: string;
}) {
  const t = useT();
  const size = useFormatSize();
  const unit = fileTypeOf(file) === "presentation" ? "search.slide" : "search.page";
  return (
    <span className="flex items-start gap-2.5">
      <FileThumbnail file={file} />
      <span className="flex min-w-0 flex-1 flex-col items-start">
        <bdi dir="ltr" translate="no" className="line-clamp-2 text-sm font-medium wrap-anywhere">
          <Highlighted pieces={highlightedName(plainName(file.name), query)} />
        </bdi>
        <span className="flex gap-2 text-xs text-ink-soft">
          <span>{size(file.size)}</span>
          {match?.page !== undefined && <span>{t(unit, { page: match.page })}</span>}
          {match && isVoiceMessage(file) && <span>{t("transcript.label")}</span>}
        </span>
        {match && (
          <span dir="auto" className="line-clamp-3 w-full text-fine wrap-anywhere">
            <Highlighted pieces={highlightedExcerpt(match)} />
          </span>
        )}
      </span>
    </span>
  );
}
