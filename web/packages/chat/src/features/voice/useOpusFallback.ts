import { IS_APPLE } from "@kodama/ui";
import { type RefObject, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";

/** A recording's media type, and a way to read its content. */
export interface VoiceFile {
  readonly type: string;
  read(signal: AbortSignal): Promise<Blob>;
}

/**
 * Plays Opus in WebM in Safari and iOS before 17.4, which cannot. The first `start` downloads the
 * recording and decodes it to a WAV file.
 */
export function useOpusFallback(audio: RefObject<HTMLAudioElement | null>, file?: VoiceFile) {
  const isWebm = file?.type.startsWith("audio/webm") ?? false;
  const [isPlayable, setPlayable] = useState(
    () => new Audio().canPlayType('audio/webm; codecs="opus"') !== "",
  );
  const [state, setState] = useState<{ url?: string; status?: "decoding" | "failed" }>({});
  const { url, status } = state;
  const decoding = useRef<AbortController>(undefined);
  useEffect(() => () => decoding.current?.abort(), []);
  useEffect(() => () => void (url && URL.revokeObjectURL(url)), [url]);

  const start = async () => {
    if (!file || status === "decoding") {
      return;
    }
    audio.current?.load(); // iOS lets an element play later only if a tap has loaded it.
    setState({ status: "decoding" });
    decoding.current = new AbortController();
    const { signal } = decoding.current;
    try {
      const [{ opusToWav }, content] = await Promise.all([
        import("./opusToWav"),
        file.read(signal),
      ]);
      const wav = await opusToWav(content, signal);
      signal.throwIfAborted();
      flushSync(() => setState({ url: URL.createObjectURL(wav) }));
      audio.current?.play().catch(() => undefined); // If it is blocked, the next tap plays.
    } catch {
      setState({ status: "failed" });
    }
  };
  const isNeeded = isWebm && !isPlayable;
  return {
    status,
    /** Replaces playing, until the recording is decoded. */
    start: isNeeded && url === undefined ? start : undefined,
    /** Overrides the element's properties. Safari can report support for a file that it then rejects. */
    audioProps: isNeeded
      ? { src: url, onError: () => setState({ status: "failed" }) }
      : isWebm && IS_APPLE && { onError: () => setPlayable(false) },
  };
}
