package io.kodama.platform.runtime;

/** Hash functions that give the same result in every process and release. */
public final class Hashes {

  private Hashes() {}

  /** The finalizer of SplitMix64: each bit of the value affects every bit of the result. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
