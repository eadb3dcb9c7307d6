package io.kodama.core.protocol;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** An optional part of the protocol that a client requests in its {@code hello}. */
public enum ProtocolFeature {
  /** {@code state} frames. */
  STATE,

  /** Other users' {@code read} and {@code typing} frames only for the rooms in {@code focus}. */
  FOCUS,
  /** {@code sidebar} frames. */
  SIDEBAR,

  /** {@code call} and {@code signal} frames. */
  CALLS,

  /** {@code ephemeral} frames. */
  EPHEMERAL,
  /**
   * {@code head} frames, fewer {@code read} frames and deferred changes. Requires {@link #FOCUS}.
   */
  HEAD,

  /** {@code people} frames only for the connection's own user and the users that it watches. */
  PROFILES,

  /** {@code mention} frames. */
  MENTIONS;

  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the features with these names. Unknown names are ignored. */
  static List<ProtocolFeature> named(Collection<?> names) {
    return Arrays.stream(values())
        .filter(feature -> names.contains(feature.wireName()))
        .filter(feature -> feature != HEAD || names.contains(FOCUS.wireName()))
        .toList();
  }
}
