package io.kodama.client;

import java.util.List;
import java.util.UUID;

/** A no-op store. The client already holds pending changes in memory. */
final class MemoryChangeStore implements ChangeStore {

  @Override
  public List<Change> load() {
    return List.of();
  }

  @Override
  public void add(Change change) {}

  @Override
  public void remove(UUID id) {}

  @Override
  public void close() {}
}
