import type { Attachment } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { Download } from "lucide-react";
import { type SyntheticEvent, useEffect, useRef } from "react";
import { isVoiceMessage } from "../../content/voiceMessage";
import { pausePlayers } from "../voice/exclusivePlayback";
import { VoicePlayer } from "../voice/VoicePlayer";
import { FileAnchor } from "./FileAnchor";
import { FileCard } from "./FileCard";
import { MAX_WIDTH } from "./imageSize";
import { videoSize } from "./playerSize";
import { useFileSource, useVoiceFile } from "./useFileSource";

type MediaEvent = SyntheticEvent<HTMLMediaElement>;

/**
 * A video or audio player above the file's card, or the player of a voice message. It keeps its
 * position when the URL changes.
 */
export function MediaPlayer({ file }: { readonly file: Attachment }) {
  const t = useT();
  const source = useFileSource(file.fileId);
  const voiceFile = useVoiceFile(file);
  const { url, hasFailed } = source;
  /** The playback state to restore after the next load. */
  const saved = useRef<{ time: number; rate: number }>(undefined);
  const isPlaying = useRef(false);
  /** The position of the last error. A damaged file fails there on every load. */
  const failedAt = useRef(0);
  useEffect(() => {
    // After an outage, playback must not start unexpectedly.
    isPlaying.current &&= !hasFailed;
  }, [hasFailed]);

  const save = (media: HTMLMediaElement) => {
    saved.current ??= {
      time: media.currentTime,
      rate: media.playbackRate,
    };
    return saved.current;
  };
  const onError = ({ currentTarget }: MediaEvent) => {
    failedAt.current = save(currentTarget).time;
    source.onError();
  };
  /** Some browsers stall on an expired URL instead of reporting an error. */
  const switchToNewestUrl = ({ currentTarget }: MediaEvent) => {
    if (source.isOutdated) {
      save(currentTarget);
      source.update();
    }
  };
  const onLoadedMetadata = (event: MediaEvent) => {
    const media = event.currentTarget;
    if (media instanceof HTMLVideoElement && media.videoWidth === 0 && file.width !== undefined) {
      onError(event); // The browser supports only the codec of the audio track.
      return;
    }
    if (saved.current) {
      media.currentTime = saved.current.time;
      media.playbackRate = saved.current.rate;
      if (isPlaying.current) {
        media.play().catch(() => undefined);
      }
      saved.current = undefined;
    }
    source.onOpen();
  };
  const props = {
    src: url,
    "data-player": true,
    preload: "metadata",
    hidden: hasFailed,
    "aria-label": file.name,
    onError,
    onLoadedMetadata,
    onSeeking: switchToNewestUrl,
    onPlay: (event: MediaEvent) => {
      isPlaying.current = true;
      pausePlayers(event.currentTarget);
      switchToNewestUrl(event);
    },
    onPause: ({ currentTarget }: MediaEvent) => {
      // An error or a new URL pauses too, but then playback is to continue.
      isPlaying.current &&= currentTarget.error !== null || saved.current !== undefined;
    },
    onTimeUpdate: ({ currentTarget: { currentTime, seeking } }: MediaEvent) => {
      if (!saved.current && !seeking && Math.abs(currentTime - failedAt.current) > 1) {
        source.onLoad();
      }
    },
  };
  const size = videoSize(file);
  const isVoice = isVoiceMessage(file);
  return (
    <div
      className="max-w-full overflow-hidden rounded-lg border border-line bg-raise"
      style={{ width: size && !hasFailed ? Math.max(size.width, 240) : MAX_WIDTH }}
    >
      {size ? (
        <video {...props} controls className="w-full bg-black" style={{ height: size.height }} />
      ) : isVoice ? (
        <div hidden={hasFailed} className="flex h-12 items-center px-1">
          <VoicePlayer {...props} file={voiceFile} durationMs={file.durationMs} />
          <FileAnchor
            file={file}
            className="flex h-9 w-8 shrink-0 items-center justify-center rounded-lg text-ink-faint hover:bg-hover"
          >
            <Download size={16} aria-hidden="true" />
          </FileAnchor>
        </div>
      ) : (
        <audio {...props} controls className="h-14 w-full p-2 pb-0" />
      )}
      {(!isVoice || hasFailed) && (
        <FileCard file={file} isFooter problem={hasFailed && t("file.unplayable")} />
      )}
    </div>
  );
}
