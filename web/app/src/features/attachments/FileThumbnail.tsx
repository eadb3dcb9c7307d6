import { FileImage, isImage, useFileSource } from "@kodama/chat/attachments";
import type { Attachment } from "@kodama/client";
import { cx } from "@kodama/ui";
import { FileText } from "lucide-react";

/** A square of 40 px for lists: the file's smallest thumbnail, or an icon. */
export function FileThumbnail({ file }: { readonly file: Attachment }) {
  return (
    <span className="flex size-10 shrink-0 items-center justify-center overflow-hidden rounded-lg bg-wash text-ink-soft">
      {file.preview || isImage(file) ? (
        <Thumbnail file={file} />
      ) : (
        <FileText size={20} aria-hidden="true" />
      )}
    </span>
  );
}

function Thumbnail({ file }: { readonly file: Attachment }) {
  const source = useFileSource(file.fileId);
  const preview = file.preview?.[0];
  return (
    <>
      <FileImage
        source={source}
        sources={(url) => ({ src: preview === undefined ? url : `${url}&preview=${preview}` })}
        className={cx(
          "size-full object-cover",
          file.contentType === "application/pdf" && "object-top",
        )}
      />
      {(!source.url || source.hasFailed) && <FileText size={20} aria-hidden="true" />}
    </>
  );
}
