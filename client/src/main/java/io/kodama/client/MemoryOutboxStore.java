package io.kodama.client;

import java.util.List;
import java.util.UUID;

/** A no-op store. The client already holds unacked messages in memory. */
final class MemoryOutboxStore implements OutboxStore {

  @Override
  public List<Pending> load() {
    return List.of();
  }

  @Override
  public void add(Pending message) {}

  @Override
  public void remove(UUID clientId) {}

  @Override
  public void close() {}
}
