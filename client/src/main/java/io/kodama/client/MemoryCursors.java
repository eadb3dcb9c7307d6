package io.kodama.client;

import java.util.Map;

/** A no-op store. The client already holds positions in memory. */
final class MemoryCursors implements Cursors {

  @Override
  public Map<String, Long> load() {
    return Map.of();
  }

  @Override
  public void put(String roomId, long seq) {}

  @Override
  public void close() {}
}
