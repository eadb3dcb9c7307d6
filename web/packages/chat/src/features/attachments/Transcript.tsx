import { type KodamaApi, ProblemError } from "@kodama/client";
import { Button, Spinner } from "@kodama/ui";
import { isolateName, useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { Captions } from "lucide-react";
import { useState } from "react";
import { useChat } from "../../chat/context";
import { ModelLabel } from "../model/ModelLabel";
import { modelErrorText } from "../model/modelErrorText";
import { useRoomModel } from "../model/useModel";
import { useFileLink } from "./fileLinks";
import { MAX_WIDTH } from "./imageSize";

/** The server waits for the model too, unless it is busy. */
const POLL_MS = 1_000;

/**
 * The button below a voice message that shows its transcript. It appears if the user may use a
 * speech model in the room, or if the file's link reports a stored transcript.
 */
export default function Transcript({
  fileId,
  roomId,
}: {
  readonly fileId: string;
  readonly roomId: string;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { speech } = useRoomModel(roomId);
  const [{ hasTranscript = false }] = useFileLink(fileId);
  const [isOpen, setOpen] = useState(false);
  const { value, loading, failure, reload } = useLoad(
    (signal) =>
      hasTranscript
        ? api.getTranscript(fileId, { preview: true, signal })
        : transcribe(api, fileId, signal),
    [api, fileId, hasTranscript],
    { enabled: isOpen, keepPrevious: true, refresh: false },
  );
  if (!speech && !hasTranscript && !isOpen) {
    return null;
  }
  const host = speech && !hasTranscript && !value ? isolateName(speech.host) : undefined;
  const isTooLarge = failure instanceof ProblemError && failure.status === 413;
  return (
    <div className="flex max-w-full flex-col items-start gap-1 pt-1" style={{ width: MAX_WIDTH }}>
      <Button
        kind="quiet"
        size="small"
        aria-expanded={isOpen}
        title={host && t("transcript.hint", { host })}
        onClick={() => setOpen(!isOpen)}
      >
        <Captions size={16} aria-hidden="true" />
        <span>{t("transcript.title")}</span>
      </Button>
      <div aria-live="polite" className="w-full">
        {isOpen && (
          <div className="flex flex-col items-start gap-1 rounded-lg border border-line bg-raise px-3 py-2 text-start">
            {value ? (
              <>
                {value.text ? (
                  <p dir="auto" className="w-full text-body whitespace-pre-line wrap-anywhere">
                    {value.text}
                  </p>
                ) : (
                  <p className="text-fine text-ink-soft">{t("transcript.empty")}</p>
                )}
                <ModelLabel host={value.host ?? ""} />
              </>
            ) : loading ? (
              <p className="flex items-center gap-2 text-fine wrap-anywhere text-ink-soft">
                <Spinner label={t("app.loading")} />
                {host && <span>{t("transcript.progress", { host })}</span>}
              </p>
            ) : (
              <>
                <p role="alert" className="text-fine text-danger">
                  {isTooLarge ? t("transcript.tooLarge") : modelErrorText(failure, t)}
                </p>
                {!isTooLarge && (
                  <Button size="small" onClick={reload}>
                    {t("app.retry")}
                  </Button>
                )}
              </>
            )}
          </div>
        )}
      </div>
    </div>
  );
}

async function transcribe(api: KodamaApi, fileId: string, signal: AbortSignal) {
  for (;;) {
    const transcript = await api.transcribeFile(fileId, { preview: true, signal });
    if (transcript.status === "done") {
      return transcript;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    signal.throwIfAborted();
  }
}
