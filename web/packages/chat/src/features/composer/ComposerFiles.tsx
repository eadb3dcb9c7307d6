import { cx, FileName, IconButton, plainName } from "@kodama/ui";
import { useFormatSize, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, policyReasonOf } from "@kodama/ui/requests";
import { FileText, X } from "lucide-react";
import { useEffect, useState } from "react";
import { isRecording } from "../../content/voiceMessage";
import type { Upload } from "../attachments/uploadBatch";
import { RecordingPreview } from "./voice/RecordingPreview";

/** The files attached in the composer, with their upload progress. */
export default function ComposerFiles({
  uploads,
  focusedFile,
  onRemove,
  onRecordingDiscarded,
}: {
  readonly uploads: readonly Upload[];
  /** The recording whose play button takes the focus. */
  readonly focusedFile?: Upload["file"] | undefined;
  readonly onRemove: (upload: Upload) => void;
  /** Follows `onRemove` to offer Undo. Without it, discarding a recording asks first. */
  readonly onRecordingDiscarded?: (file: Upload["file"]) => void;
}) {
  return (
    <ul className="flex flex-wrap gap-2 p-2 pb-0">
      {uploads.map((upload) => (
        <File
          key={upload.id}
          upload={upload}
          takesFocus={upload.file === focusedFile}
          onRemove={() => onRemove(upload)}
          onRecordingDiscarded={onRecordingDiscarded}
        />
      ))}
    </ul>
  );
}

function File({
  upload,
  takesFocus,
  onRemove,
  onRecordingDiscarded,
}: {
  readonly upload: Upload;
  readonly takesFocus: boolean;
  readonly onRemove: () => void;
  readonly onRecordingDiscarded: ((file: Upload["file"]) => void) | undefined;
}) {
  const t = useT();
  const size = useFormatSize();
  const { file, sentBytes, attachment, failure, quota, isMemoryOnly } = upload;
  const reason = attachment ? undefined : policyReasonOf(upload.reason);
  const part = file.size === 0 ? 0 : sentBytes / file.size;
  const isVoice = isRecording(file.name, attachment?.contentType ?? file.type);
  const [isAsking, setAsking] = useState(false);
  // A recording from another tab or device has no content here, so Undo could not upload it again.
  const discardRecording = () => {
    if (file.size === 0 || !onRecordingDiscarded) {
      setAsking(true);
    } else {
      onRemove();
      onRecordingDiscarded(file);
    }
  };
  const statusSlot = (
    <>
      <span
        role="status"
        className={failure || reason ? "phrases text-danger" : "truncate text-ink-soft"}
      >
        {quota
          ? t(`composer.file.full.${quota.of}`, { left: size(quota.left) })
          : reason
            ? t(reason)
            : failure && failure !== "full"
              ? t(`composer.file.${failure}`)
              : attachment
                ? size(attachment.size)
                : file.size === 0
                  ? t("composer.file.uploading")
                  : t("composer.file.sending", { percent: Math.floor(part * 100) })}
      </span>
      {reason && !failure && <span className="text-ink-soft">{t("file.policy.retrying")}</span>}
      {isMemoryOnly && !attachment && !failure && (
        <span className="text-ink-soft">{t("composer.file.fleeting")}</span>
      )}
    </>
  );
  return (
    <li
      className={cx(
        "relative flex max-w-full items-center overflow-hidden rounded-lg bg-wash p-1.5",
        isVoice ? "w-88 flex-wrap" : "gap-2.5",
      )}
    >
      {isVoice ? (
        <RecordingPreview upload={upload} takesFocus={takesFocus} />
      ) : (
        <>
          <span
            aria-hidden="true"
            className="flex size-10 shrink-0 items-center justify-center overflow-hidden rounded-md bg-raise text-ink-soft"
          >
            <ImagePreview file={file} />
          </span>
          <span className="flex min-w-0 max-w-44 flex-col text-fine leading-snug">
            <FileName name={file.name} className="font-semibold" />
            {statusSlot}
          </span>
        </>
      )}
      <IconButton
        label={
          isVoice ? t("voice.discard") : t("composer.file.remove", { name: plainName(file.name) })
        }
        onClick={isVoice ? discardRecording : onRemove}
      >
        <X size={16} aria-hidden="true" />
      </IconButton>
      {isAsking && (
        <ConfirmDialog
          title={t("voice.discard")}
          hint={t("voice.discard.hint")}
          action={t("message.discard")}
          onConfirm={onRemove}
          onClose={() => setAsking(false)}
        />
      )}
      {isVoice && <span className="flex w-full flex-col px-2.5 text-xs">{statusSlot}</span>}
      {!attachment && !failure && (
        <span
          aria-hidden="true"
          className="absolute bottom-0 inset-s-0 h-0.5 bg-accent transition-[width]"
          style={{ width: `${part * 100}%` }}
        />
      )}
    </li>
  );
}

/** A local preview of an image, shown before it is uploaded. */
function ImagePreview({ file }: { readonly file: Upload["file"] }) {
  const [url, setUrl] = useState<string | null>(null);
  useEffect(() => {
    if (!/^image\/(png|jpeg|gif|webp|avif)$/.test(file.type)) {
      return undefined;
    }
    const created = URL.createObjectURL(file);
    setUrl(created);
    return () => URL.revokeObjectURL(created);
  }, [file]);
  return url ? (
    <img
      src={url}
      alt=""
      onError={() => setUrl(null)}
      className="checkerboard size-full object-cover"
    />
  ) : (
    <FileText size={18} />
  );
}
