import type { Attachment } from "@kodama/client";
import { isVoiceMessage } from "../../content/voiceMessage";
import { displaySize, MAX_WIDTH } from "./imageSize";

const DEFAULT_SIZE = { width: MAX_WIDTH, height: 203 };
const AUDIO_HEIGHT = 56;
/** The card and the borders. */
const FOOTER_HEIGHT = 50;
const VOICE_HEIGHT = 50;

export function videoSize(file: Attachment) {
  return file.contentType.startsWith("video/") ? (displaySize(file) ?? DEFAULT_SIZE) : undefined;
}

export function playerHeight(file: Attachment): number {
  return isVoiceMessage(file)
    ? VOICE_HEIGHT
    : (videoSize(file)?.height ?? AUDIO_HEIGHT) + FOOTER_HEIGHT;
}
