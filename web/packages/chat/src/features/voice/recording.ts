import { IS_APPLE } from "@kodama/ui";
import { VOICE_PREFIX } from "../../content/voiceMessage";
import { capture, preferredDevice } from "../calls/media/devices";
import { makeSeekable } from "./webm";

/** Five minutes take about 1.3 MB. */
const BITS_PER_SECOND = 32_000;
/** The AAC encoder of Windows accepts no lower rate. */
const AAC_BITS_PER_SECOND = IS_APPLE ? BITS_PER_SECOND : 96_000;
const AAC = "audio/mp4;codecs=mp4a.40.2";
/** AAC comes first, because older iPhones play Opus only through `useOpusFallback`. */
const FORMATS = [
  { mimeType: AAC, type: "audio/mp4", extension: "m4a" },
  { mimeType: "audio/webm;codecs=opus", type: "audio/webm", extension: "weba" },
  { mimeType: "audio/mp4", type: "audio/mp4", extension: "m4a" },
] as const;

export type Format = (typeof FORMATS)[number];

export interface Recording {
  readonly stream: MediaStream;
  /** Ends the recording and releases the microphone at once. May be called repeatedly. */
  stop(): void;
  /** Resolves after `stop`, or when the microphone is unplugged or its permission is revoked. */
  readonly file: Promise<File>;
}

/** Returns undefined if this browser cannot record audio. */
export function supportedFormat(): Format | undefined {
  return FORMATS.find(({ mimeType }) => globalThis.MediaRecorder?.isTypeSupported(mimeType));
}

/**
 * Records from the microphone that the user has chosen for calls.
 *
 * @throws the error of `getUserMedia` or `MediaRecorder`. The microphone is then released.
 */
export async function startRecording(format: Format): Promise<Recording> {
  const stream = await capture("microphone", preferredDevice("microphone"));
  const release = () => stream.getTracks().forEach((track) => void track.stop());
  try {
    const { mimeType } = format;
    const audioBitsPerSecond = mimeType === AAC ? AAC_BITS_PER_SECOND : BITS_PER_SECOND;
    const recorder = new MediaRecorder(stream, { mimeType, audioBitsPerSecond });
    const chunks: Blob[] = [];
    recorder.ondataavailable = ({ data }) => chunks.push(data);
    // A recorder also stops after an error, and delivers what it has.
    const stopped = new Promise((resolve) => {
      recorder.onstop = resolve;
    });
    recorder.start();
    return {
      stream,
      stop() {
        if (recorder.state !== "inactive") {
          recorder.stop();
        }
        release();
      },
      file: stopped.then(release).then(() => toFile(new Blob(chunks), format)),
    };
  } catch (error) {
    release();
    throw error;
  }
}

async function toFile(recorded: Blob, { type, extension }: Format): Promise<File> {
  const bytes = new Uint8Array(await recorded.arrayBuffer().catch(() => []));
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  const content = (type === "audio/webm" && makeSeekable(bytes)) || recorded;
  return new File([content], `${VOICE_PREFIX}-${time}.${extension}`, { type });
}
