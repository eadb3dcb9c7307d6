/** The C API of libopus, compiled by Emscripten. Pointers are byte offsets into the heap. */
declare module "opus-encdec/dist/libopus-decoder.js" {
  const libopus: {
    readonly isReady: boolean;
    onready: (() => void) | null;
    readonly HEAPU8: Uint8Array;
    readonly HEAPF32: Float32Array;
    _malloc(bytes: number): number;
    _free(pointer: number): void;
    _opus_decoder_create(sampleRate: number, channels: number, error: number): number;
    _opus_decoder_destroy(decoder: number): void;
    /** Returns the number of samples, or a negative error code. */
    _opus_decode_float(
      decoder: number,
      packet: number,
      packetBytes: number,
      output: number,
      maxSamples: number,
      useFec: number,
    ): number;
  };
  export default libopus;
}
