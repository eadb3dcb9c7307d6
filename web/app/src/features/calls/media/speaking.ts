const INTERVAL_MS = 150;
/** 170 ms at 48 kHz, so that consecutive readings overlap. */
const SAMPLES = 8_192;
/** -40 dBFS: above suppressed background noise, and below quiet speech. */
const MIN_RMS = 0.01;
/** Bridges the pauses between words. */
const HOLD_READINGS = 5;

interface Meter {
  readonly input: MediaStreamAudioSourceNode;
  readonly analyser: AnalyserNode;
  /** The number of quiet readings until the stream counts as silent. */
  hold: number;
}

/** Detects speech in audio streams by their volume. */
export class SpeakingDetector {
  readonly #meters = new Map<MediaStream, Meter>();
  readonly #samples = new Float32Array(SAMPLES);
  readonly #context = new AudioContext({ latencyHint: "playback" });
  readonly #timer = setInterval(() => this.#read(), INTERVAL_MS);
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  isSpeaking(stream: MediaStream): boolean {
    return (this.#meters.get(stream)?.hold ?? 0) > 0;
  }

  setStreams(streams: readonly MediaStream[]): void {
    for (const [stream, { input }] of this.#meters) {
      if (!streams.includes(stream)) {
        input.disconnect();
        this.#meters.delete(stream);
      }
    }
    for (const stream of streams.filter((item) => !this.#meters.has(item))) {
      const input = this.#context.createMediaStreamSource(stream);
      const analyser = new AnalyserNode(this.#context, { fftSize: SAMPLES });
      input.connect(analyser);
      this.#meters.set(stream, { input, analyser, hold: 0 });
    }
  }

  close(): void {
    clearInterval(this.#timer);
    void this.#context.close();
  }

  #read(): void {
    for (const [stream, meter] of this.#meters) {
      const wasSpeaking = this.isSpeaking(stream);
      meter.analyser.getFloatTimeDomainData(this.#samples);
      const rms = Math.sqrt(this.#samples.reduce((sum, value) => sum + value ** 2, 0) / SAMPLES);
      meter.hold = rms >= MIN_RMS ? HOLD_READINGS : Math.max(0, meter.hold - 1);
      if (this.isSpeaking(stream) !== wasSpeaking) {
        this.#onChange();
      }
    }
  }
}
