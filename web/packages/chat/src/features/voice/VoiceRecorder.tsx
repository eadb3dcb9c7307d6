import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Square, Trash2 } from "lucide-react";
import { useEffect, useState } from "react";
import { formatClock } from "../../content/voiceMessage";
import { LevelMeter } from "./LevelMeter";
import { MAX_MINUTES, useRecorder } from "./useRecorder";

/** The timer also shows the limit from this many seconds before it. */
const WARNING_S = 60;

/** A recording without a notice was stopped on request. A notice alone is an error. */
export interface RecorderOutcome {
  readonly file?: File;
  /** A text for the user. */
  readonly notice?: string;
}

/** Records a voice message from the moment it mounts. Unmounting it releases the microphone. */
export default function VoiceRecorder({
  stopAs,
  onEnd,
  onClose,
}: {
  /** Set it to end the recording. */
  readonly stopAs: "stopped" | "interrupted" | undefined;
  /** If this component unmounts during a recording, it is called after that. */
  readonly onEnd: (outcome: RecorderOutcome) => void;
  /** Called instead of `onEnd` if the user discards the recording. */
  readonly onClose: (discarded: File | undefined) => void;
}) {
  const t = useT();
  const { active, stop } = useRecorder((result) => {
    if (result.kind === "failed") {
      onEnd({ notice: t(`voice.problem.${result.problem}`) });
    } else if (result.kind === "discarded") {
      onClose(result.file);
    } else if (result.reason === "stopped") {
      onEnd({ file: result.file });
    } else {
      const limit = formatClock(MAX_MINUTES * 60);
      const notice = result.reason === "limit" ? t("voice.limit", { limit }) : t("voice.kept");
      onEnd({ file: result.file, notice });
    }
  });
  useEffect(() => stopAs && stop.current?.(stopAs), [stopAs, stop]);
  useKeepPageOpen();
  return (
    <fieldset
      aria-label={t("voice.title")}
      data-prevents-reload
      className="m-1 mb-0 flex min-w-0 items-center gap-2 rounded-xl bg-wash"
    >
      <IconButton
        label={t("voice.discard")}
        onClick={() => stop.current?.("discarded")}
        className="md:size-10"
      >
        <Trash2 size={18} aria-hidden="true" />
      </IconButton>
      {active && <span className="size-2.5 shrink-0 animate-pulse rounded-full bg-danger" />}
      <span role="status" className={active ? "sr-only" : "text-fine text-ink-soft"}>
        {active ? t("voice.recording") : t("voice.starting")}
      </span>
      {active && <Elapsed startedAt={active.startedAt} />}
      {active && <LevelMeter stream={active.stream} />}
      <IconButton
        label={t("voice.stop")}
        disabled={!active}
        onClick={() => stop.current?.("stopped")}
        className="ms-auto md:size-10"
      >
        <Square size={15} aria-hidden="true" className="fill-current text-danger" />
      </IconButton>
    </fieldset>
  );
}

function Elapsed({ startedAt }: { readonly startedAt: number }) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const tick = () => setSeconds(Math.floor((performance.now() - startedAt) / 1000));
    const timer = setInterval(tick, 200);
    return () => clearInterval(timer);
  }, [startedAt]);
  const limit = MAX_MINUTES * 60;
  const shown = seconds < limit - WARNING_S ? [seconds] : [seconds, limit];
  return (
    <span role="timer" dir="ltr" className="tabular shrink-0 text-sm font-semibold">
      {shown.map(formatClock).join(" / ")}
    </span>
  );
}

/** Keeps the screen on, and makes the browser ask before it closes or reloads the page. */
function useKeepPageOpen(): void {
  useEffect(() => {
    const lock = navigator.wakeLock?.request("screen").catch(() => undefined);
    const warn = (event: Event) => {
      event.preventDefault();
      event.returnValue = true; // for older versions of Chrome
    };
    addEventListener("beforeunload", warn);
    return () => {
      removeEventListener("beforeunload", warn);
      void lock?.then((held) => held?.release());
    };
  }, []);
}
