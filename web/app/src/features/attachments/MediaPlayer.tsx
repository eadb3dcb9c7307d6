import type { Attachment } from "@kodama/client";
import { type SyntheticEvent, useEffect, useRef } from "react";
import { useT } from "../../i18n/i18n";
import { FileCard } from "./FileCard";
import { displaySize, MAX_WIDTH } from "./imageSize";
import { useFileSource } from "./useFileSource";

const DEFAULT_SIZE = { width: MAX_WIDTH, height: 203 };
const AUDIO_HEIGHT = 56;
/** The card and the borders. */
const FOOTER_HEIGHT = 50;

type MediaEvent = SyntheticEvent<HTMLMediaElement>;

function videoSize(file: Attachment) {
  return file.contentType.startsWith("video/") ? (displaySize(file) ?? DEFAULT_SIZE) : undefined;
}

export function playerHeight(file: Attachment): number {
  return (videoSize(file)?.height ?? AUDIO_HEIGHT) + FOOTER_HEIGHT;
}

/** A video or audio player above the file's card. It keeps its position when the URL changes. */
export function MediaPlayer({ file }: { readonly file: Attachment }) {
  const t = useT();
  const source = useFileSource(file.fileId);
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
    controls: true,
    preload: "metadata",
    hidden: hasFailed,
    "aria-label": file.name,
    onError,
    onLoadedMetadata,
    onSeeking: switchToNewestUrl,
    onPlay: (event: MediaEvent) => {
      isPlaying.current = true;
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
  return (
    <div
      className="max-w-full overflow-hidden rounded-lg border border-line bg-raise"
      style={{ width: size && !hasFailed ? Math.max(size.width, 240) : MAX_WIDTH }}
    >
      {size ? (
        <video {...props} className="w-full bg-black" style={{ height: size.height }} />
      ) : (
        <audio {...props} className="h-14 w-full p-2 pb-0" />
      )}
      <FileCard file={file} isFooter problem={hasFailed && t("file.unplayable")} />
    </div>
  );
}
