package io.kodama.client.frame;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How long the server retains a live event for later subscribers. */
public enum Keep {
  /** The latest event with this name is retained for a day. */
  @JsonProperty("last")
  LAST("last"),
  /** The latest event with this name and connection is retained until that connection ends. */
  @JsonProperty("here")
  HERE("here");

  private final String wire;

  Keep(String wire) {
    this.wire = wire;
  }

  String wire() {
    return wire;
  }

  /** Maps unknown values from later versions to {@link #LAST}, because they also mean retained. */
  static Keep fromWire(String wire) {
    return wire.equals(HERE.wire) ? HERE : LAST;
  }
}
