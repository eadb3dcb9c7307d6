import { IconButton, Spinner } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Pause, Play } from "lucide-react";
import { type ComponentProps, type KeyboardEvent, useEffect, useRef, useState } from "react";
import { formatClock, formatDuration } from "../../content/voiceMessage";
import { pausePlayers } from "./exclusivePlayback";
import { useOpusFallback, type VoiceFile } from "./useOpusFallback";

const SPEEDS = [1, 1.5, 2];
const KEY_STEPS_S: Readonly<Record<string, number>> = { ArrowLeft: -5, ArrowRight: 5 };
const EVENTS = ["play", "pause", "emptied", "timeupdate", "durationchange", "ratechange"];

/** Plays a voice message, with seeking and playback speed. Other properties go to the audio element. */
export function VoicePlayer({
  durationMs,
  takesFocus,
  file,
  ...audioProps
}: Omit<ComponentProps<"audio">, "ref" | "controls"> & {
  /** Without it, the duration is shown once the browser has read it from the file. */
  readonly durationMs: number | undefined;
  /** Whether the play button gets the focus when it appears. */
  readonly takesFocus?: boolean;
  /** Needed if the browser cannot play `src`. */
  readonly file?: VoiceFile;
}) {
  const t = useT();
  const audio = useRef<HTMLAudioElement>(null);
  const fallback = useOpusFallback(audio, file);
  const [state, setState] = useState({ isPlaying: false, time: 0, length: 0, speed: 1 });
  const { isPlaying, time, speed } = state;
  const length = durationMs === undefined ? state.length : durationMs / 1000;
  useEffect(() => {
    const media = audio.current as HTMLAudioElement;
    const update = ({ type }: Event) => {
      if (type === "play") {
        pausePlayers(media);
      }
      setState({
        isPlaying: !media.paused,
        time: media.ended ? 0 : media.currentTime,
        length: Number.isFinite(media.duration) ? media.duration : 0,
        speed: media.playbackRate,
      });
    };
    EVENTS.forEach((type) => void media.addEventListener(type, update));
    return () => EVENTS.forEach((type) => void media.removeEventListener(type, update));
  }, []);

  const toggle = () =>
    // The element reports a failure as an `error` event too.
    isPlaying ? audio.current?.pause() : audio.current?.play().catch(() => undefined);
  const seek = (seconds: number) => {
    if (audio.current) {
      const target = Math.max(0, Math.min(seconds, length));
      audio.current.currentTime = target;
      setState({ ...state, time: target });
    }
  };
  const seekByKey = (event: KeyboardEvent) => {
    const step = KEY_STEPS_S[event.key];
    if (step && !event.altKey) {
      event.preventDefault();
      seek(time + step);
    }
  };
  const changeSpeed = () => {
    if (audio.current) {
      audio.current.playbackRate = SPEEDS.find((faster) => faster > speed) ?? 1;
    }
  };
  const position = formatClock(Math.floor(time));
  const duration = length > 0 ? formatDuration(length * 1000) : formatClock(0);
  return (
    // Like the controls of other players, it runs from left to right in every language.
    <fieldset aria-label={t("voice.title")} dir="ltr" className="flex min-w-0 flex-1 items-center">
      <audio preload="metadata" {...audioProps} {...fallback.audioProps} ref={audio} data-player />
      <IconButton
        label={isPlaying ? t("voice.pause") : t("voice.play")}
        autoFocus={takesFocus}
        aria-busy={fallback.status === "decoding" || undefined}
        onClick={fallback.start ?? toggle}
        className="*:fill-current *:text-ink"
      >
        {fallback.status === "decoding" ? (
          <Spinner label={t("app.loading")} />
        ) : isPlaying ? (
          <Pause size={18} aria-hidden="true" />
        ) : (
          <Play size={18} aria-hidden="true" />
        )}
      </IconButton>
      {fallback.status === "failed" && (
        <span role="alert" className="min-w-0 flex-1 text-xs text-danger">
          {t("file.unplayable")}
        </span>
      )}
      <input
        hidden={fallback.status === "failed"}
        type="range"
        aria-label={t("voice.position")}
        aria-valuetext={`${position} / ${duration}`}
        max={length}
        step="any"
        value={time}
        onChange={({ target }) => seek(Number(target.value))}
        onKeyDown={seekByKey}
        className="h-9 w-0 flex-1 cursor-pointer accent-ink"
      />
      <span className="tabular shrink-0 ps-2 text-xs text-ink-soft">
        {isPlaying || time > 0 ? position : duration}
      </span>
      <button
        type="button"
        aria-label={t("voice.speed", { speed: `${speed}×` })}
        title={t("voice.speed", { speed: `${speed}×` })}
        onClick={changeSpeed}
        className="tabular h-10 w-10 shrink-0 rounded-lg text-xs font-semibold text-ink-soft hover:bg-hover hover:text-ink md:h-9"
      >
        {`${speed}×`}
      </button>
    </fieldset>
  );
}
