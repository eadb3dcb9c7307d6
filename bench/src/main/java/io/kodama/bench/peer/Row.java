package io.kodama.bench.peer;

import java.util.Locale;

/** A row of the comparison. Reads come first, while all servers hold the same amount of data. */
public enum Row {
  HISTORY("A page of history, p50", "ms", false),
  SEARCH("Search, p50", "ms", false),
  MESSAGES("Durable messages with p99 under 1 s", "/s", true),
  SMALL_ROOMS("Live events in rooms of ten", "deliveries per CPU second", true),
  LARGE_ROOM("Live events in one room", "deliveries per CPU second", true),
  RECONNECTS("Reconnecting all clients", "CPU seconds", false),
  MEMORY("Memory per idle connection", "KiB", false);

  final String title;
  final String unit;
  final boolean higherIsBetter;

  Row(String title, String unit, boolean higherIsBetter) {
    this.title = title;
    this.unit = unit;
    this.higherIsBetter = higherIsBetter;
  }

  /** Returns the name on the command line and in results. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
