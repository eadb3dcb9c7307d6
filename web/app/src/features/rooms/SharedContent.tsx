import { useLoad } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import { useEffect, useState } from "react";
import { clearSharedText, joinSharedText, sharedText } from "../../browser/shareTarget";
import { clearShare, loadShare } from "../../browser/workerStorage";

/** The text and files that another app has shared. */
export interface Shared {
  readonly text: string;
  readonly files: readonly File[];
}

/** Returns the share that waits for a room, or undefined while it loads. */
export function useShared(): Shared | undefined {
  return useLoad(readShared, [], { refresh: false }).value;
}

async function readShared(): Promise<Shared> {
  const text = sharedText();
  const form = text === "" ? await loadShare() : undefined;
  // A form without a file has one nameless entry.
  const files = form
    ?.getAll("files")
    .filter((file): file is File => file instanceof File && file.name !== "");
  return { text: form ? joinSharedText(form).replaceAll("\r\n", "\n") : text, files: files ?? [] };
}

export function clearShared(): void {
  clearSharedText();
  clearShare().catch(() => undefined); // Without Cache Storage there is nothing to clear.
}

/** A preview of a share. */
export function SharedContent({ text, files }: Shared) {
  return (
    <div translate="no" className="mb-3 space-y-2 rounded-xl bg-wash px-3.5 py-2.5">
      {text !== "" && (
        <p dir={textDirection(text)} className="line-clamp-4 whitespace-pre-wrap wrap-anywhere">
          {text}
        </p>
      )}
      {[...files.entries()].map(([position, file]) => (
        <SharedFile key={position} file={file} />
      ))}
    </div>
  );
}

function SharedFile({ file }: { readonly file: File }) {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    if (!/^image\/(?!svg)/.test(file.type)) {
      return;
    }
    const created = URL.createObjectURL(file);
    setUrl(created);
    return () => URL.revokeObjectURL(created);
  }, [file]);
  return (
    <p className="flex items-center gap-3 text-sm">
      {url !== undefined && (
        <img
          src={url}
          alt=""
          onError={() => setUrl(undefined)}
          className="size-12 shrink-0 rounded-lg object-cover"
        />
      )}
      <bdi className="truncate">{file.name}</bdi>
    </p>
  );
}
