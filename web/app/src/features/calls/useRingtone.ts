import { usePreferences } from "@kodama/ui/browser";
import { useEffect } from "react";
import { audioContext, tone } from "../notifications/sound";

/** The notes are in hertz. */
const RINGTONES = {
  incoming: { notes: [659, 784, 988, 784, 988, 1319], volume: 0.2, everyMs: 2_600 },
  /** A second call, which must not drown out the first. */
  waiting: { notes: [784, 784], volume: 0.06, everyMs: 6_000 },
  outgoing: { notes: [392, 494], volume: 0.08, everyMs: 3_000 },
};
const NOTE_INTERVAL_S = 0.16;

type Ringtone = keyof typeof RINGTONES;

/** Repeats a synthesized ringtone in one tab of this browser, unless sounds are turned off. */
export function useRingtone(ringtone: Ringtone | undefined): void {
  const isSilent = usePreferences(({ sound }) => sound === "none");
  useEffect(() => {
    const stop = new AbortController();
    if (ringtone && !isSilent) {
      ring(ringtone, stop.signal).catch(() => undefined); // Without audio, the call is still shown.
    }
    return () => stop.abort();
  }, [ringtone, isSilent]);
}

async function ring(ringtone: Ringtone, signal: AbortSignal): Promise<void> {
  const { notes, volume, everyMs } = RINGTONES[ringtone];
  const audio = audioContext();
  // Waits until the browser lets this tab play, so that a tab without audio never holds the lock.
  await audio.resume();
  const repeat = async () => {
    while (!signal.aborted) {
      notes.forEach((note, i) => {
        const at = audio.currentTime + 0.02 + i * NOTE_INTERVAL_S;
        tone(audio, { at, from: note, to: note, seconds: 0.7, volume });
      });
      await new Promise((resolve) => {
        setTimeout(resolve, everyMs);
        signal.onabort = resolve;
      });
    }
  };
  try {
    await navigator.locks.request(`kodama.ringtone.${ringtone}`, { signal }, repeat);
  } catch {
    await repeat(); // Without Web Locks, each tab rings.
  }
}
