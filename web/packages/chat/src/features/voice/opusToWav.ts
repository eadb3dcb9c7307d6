/// <reference path="./libopus.d.ts" />
import libopus from "opus-encdec/dist/libopus-decoder.js";
import { opusPackets } from "./webm";

/** Enough for speech. Fifteen minutes take 43 MB. */
const SAMPLE_RATE = 24_000;
/** An Opus packet lasts at most 120 ms. */
const MAX_PACKET_SAMPLES = SAMPLE_RATE * 0.12;
const MAX_PACKET_BYTES = 65_536;
/** Bounds the memory for a file that a bot has named like a recording. */
const MAX_SAMPLES = SAMPLE_RATE * 3_600;
/** The page handles input after this much decoding. */
const SLICE_MS = 30;

/**
 * Decodes Opus in WebM to a mono WAV file, for browsers that cannot play the former. It uses the
 * JavaScript build of libopus, because the content security policy forbids WebAssembly.
 *
 * @throws if the file is not such a recording, or lasts over an hour
 */
export async function opusToWav(recording: Blob, signal: AbortSignal): Promise<Blob> {
  const packets = opusPackets(new Uint8Array(await recording.arrayBuffer()));
  if (!libopus.isReady) {
    await new Promise<void>((resolve) => {
      libopus.onready = resolve;
    });
  }
  const decoder = libopus._opus_decoder_create(SAMPLE_RATE, 1, 0);
  const input = libopus._malloc(MAX_PACKET_BYTES);
  const output = libopus._malloc(MAX_PACKET_SAMPLES * 4);
  const parts: Int16Array<ArrayBuffer>[] = [];
  let samples = 0;
  let pauseAt = performance.now() + SLICE_MS;
  try {
    for (const packet of packets.filter(({ length }) => length <= MAX_PACKET_BYTES)) {
      libopus.HEAPU8.set(packet, input);
      const { length } = packet;
      const count = libopus._opus_decode_float(
        decoder,
        input,
        length,
        output,
        MAX_PACKET_SAMPLES,
        0,
      );
      // A damaged packet has a negative count, and is skipped.
      const pcm = new Int16Array(Math.max(0, count));
      for (let at = 0; at < pcm.length; at++) {
        pcm[at] = Math.max(-1, Math.min(1, libopus.HEAPF32[output / 4 + at] ?? 0)) * 0x7fff;
      }
      parts.push(pcm);
      samples += pcm.length;
      if (samples > MAX_SAMPLES) {
        throw new RangeError("The recording is too long to decode.");
      }
      if (performance.now() > pauseAt) {
        await new Promise((resolve) => setTimeout(resolve));
        signal.throwIfAborted();
        pauseAt = performance.now() + SLICE_MS;
      }
    }
  } finally {
    libopus._opus_decoder_destroy(decoder);
    libopus._free(input);
    libopus._free(output);
  }
  if (samples === 0) {
    throw new TypeError("The file has no Opus audio.");
  }
  return new Blob([wavHeader(samples * 2), ...parts], { type: "audio/wav" });
}

function wavHeader(dataBytes: number): Uint8Array<ArrayBuffer> {
  const header = new TextEncoder().encode(`RIFF....WAVEfmt ${".".repeat(20)}data....`);
  const view = new DataView(header.buffer);
  view.setUint32(4, 36 + dataBytes, true);
  view.setUint32(16, 16, true); // size of the format chunk
  view.setUint16(20, 1, true); // PCM
  view.setUint16(22, 1, true); // channels
  view.setUint32(24, SAMPLE_RATE, true);
  view.setUint32(28, SAMPLE_RATE * 2, true); // bytes per second
  view.setUint16(32, 2, true); // bytes per sample
  view.setUint16(34, 16, true); // bits per sample
  view.setUint32(40, dataBytes, true);
  return header;
}
