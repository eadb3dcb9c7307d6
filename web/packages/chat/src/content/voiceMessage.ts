import type { Attachment } from "@kodama/client";

/** The start of a voice message's file name. The server's `Attachment` has the same rule. */
export const VOICE_PREFIX = "voice-message";

/** Whether a file is a voice message: an audio file with a duration and the name of a recording. */
export function isVoiceMessage(file: Attachment): file is Attachment & { durationMs: number } {
  return !!file.durationMs && isRecording(file.name, file.contentType);
}

/** Like `isVoiceMessage`, for a file that the server has not inspected yet. */
export function isRecording(name: string, type: string): boolean {
  return name.startsWith(VOICE_PREFIX) && type.startsWith("audio/");
}

/** Formats whole seconds as minutes and seconds, such as `1:05`. */
export function formatClock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** Formats the duration of a voice message, which is never `0:00`. */
export function formatDuration(durationMs: number): string {
  return formatClock(Math.max(1, Math.round(durationMs / 1000)));
}
