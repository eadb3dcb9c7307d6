import type { Sound } from "@kodama/ui/browser";

let shared: AudioContext | undefined;

/** Returns the audio context that all notification sounds share. */
export function audioContext(): AudioContext {
  shared ??= new AudioContext();
  return shared;
}

/** Plays a short synthesized sound: wooden clappers or a water drop. */
export function playSound(sound: Sound): void {
  if (sound === "none" || typeof AudioContext === "undefined") {
    return;
  }
  const audio = audioContext();
  // Browsers suspend audio until the user has interacted with the page.
  void audio.resume().catch(() => undefined);
  const now = audio.currentTime + 0.02;
  if (sound === "block") {
    tone(audio, { at: now, from: 1180, to: 1120, seconds: 0.09, volume: 0.32 });
    tone(audio, { at: now, from: 2890, to: 2810, seconds: 0.04, volume: 0.12 });
    tone(audio, { at: now + 0.13, from: 1180, to: 1120, seconds: 0.14, volume: 0.22 });
  } else {
    tone(audio, { at: now, from: 520, to: 1240, seconds: 0.11, volume: 0.26 });
    tone(audio, { at: now + 0.12, from: 760, to: 1560, seconds: 0.2, volume: 0.12 });
  }
}

/** Schedules a sine tone that fades out. */
export function tone(
  context: AudioContext,
  {
    at,
    from,
    to,
    seconds,
    volume,
  }: {
    readonly at: number;
    /** In hertz. */
    readonly from: number;
    readonly to: number;
    readonly seconds: number;
    /** 0 to 1. */
    readonly volume: number;
  },
): void {
  const oscillator = context.createOscillator();
  const gain = context.createGain();
  oscillator.frequency.setValueAtTime(from, at);
  oscillator.frequency.exponentialRampToValueAtTime(to, at + seconds);
  gain.gain.setValueAtTime(0.0001, at);
  gain.gain.exponentialRampToValueAtTime(volume, at + 0.004);
  gain.gain.exponentialRampToValueAtTime(0.0001, at + seconds);
  oscillator.connect(gain).connect(context.destination);
  oscillator.start(at);
  oscillator.stop(at + seconds + 0.02);
}
