import type { Attachment } from "@kodama/client";
import type { FileType } from "./view";

/** Office files are recognized by their extension, because many are uploaded as ZIP or binary data. */
const PATTERNS: readonly (readonly [FileType, RegExp])[] = [
  ["image", /^image\//],
  ["media", /^(audio|video)\//],
  ["pdf", /^application\/pdf|\.pdf$/],
  ["spreadsheet", /\.(xls[xm]?|ods|[ct]sv|numbers)$/],
  ["presentation", /\.(pp[ts][xm]?|odp)$/],
  ["document", /^text\/|\.(doc[xm]?|odt|rtf|pages|txt|md|html?)$/],
];

export function fileTypeOf({ contentType, name }: Attachment): FileType {
  const described = `${contentType} ${name}`.toLowerCase();
  return PATTERNS.find(([, pattern]) => pattern.test(described))?.[0] ?? "other";
}
