import type { Attachment } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { Download } from "lucide-react";
import { useEffect, useState } from "react";
import type { Upload } from "../../attachments/uploadBatch";
import { useFileSource, useVoiceFile } from "../../attachments/useFileSource";
import { VoicePlayer } from "../../voice/VoicePlayer";

/** Plays a voice message of a draft. If the server has rejected it, the user can download it. */
export function RecordingPreview({
  upload: { file, attachment, failure },
  takesFocus,
}: {
  readonly upload: Upload;
  readonly takesFocus: boolean;
}) {
  const t = useT();
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const created = URL.createObjectURL(file);
    setUrl(created);
    return () => URL.revokeObjectURL(created);
  }, [file]);
  if (attachment && file.size === 0) {
    return <StoredRecording attachment={attachment} />;
  }
  const save = t("file.save", { name: file.name });
  return (
    <>
      <VoicePlayer
        src={url}
        file={{ type: file.type, read: async () => file }}
        durationMs={attachment?.durationMs}
        takesFocus={takesFocus}
      />
      {failure && (
        <a
          href={url}
          download={file.name}
          aria-label={save}
          title={save}
          className="flex size-10 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-hover md:size-9"
        >
          <Download size={16} aria-hidden="true" />
        </a>
      )}
    </>
  );
}

/** A recording from another tab or device. */
function StoredRecording({ attachment }: { readonly attachment: Attachment }) {
  const { url, onError } = useFileSource(attachment.fileId);
  const file = useVoiceFile(attachment);
  return <VoicePlayer src={url} file={file} durationMs={attachment.durationMs} onError={onError} />;
}
