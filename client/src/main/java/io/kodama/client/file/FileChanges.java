package io.kodama.client.file;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.Change;
import io.kodama.client.ChangeStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * A file-backed change store that survives process and machine crashes. Each change is synced to
 * disk before {@link #add} returns.
 */
public final class FileChanges implements ChangeStore {

  private static final String MAGIC = "KDMCHG1\n";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PendingRecordFile records;

  private FileChanges(Path file) {
    this.records = new PendingRecordFile(file, MAGIC);
  }

  /**
   * Opens or creates the change store of one user's device.
   *
   * @throws IllegalStateException if the file is already open or has a different format
   * @throws UncheckedIOException if the file cannot be read or created
   */
  public static FileChanges open(Path file) {
    return new FileChanges(file);
  }

  @Override
  public List<Change> load() {
    return records.readAll((id, json) -> decode(json));
  }

  private static Change decode(byte[] json) {
    try {
      return JSON.readValue(json, Change.class);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to decode a record", e);
    }
  }

  @Override
  public void add(Change change) {
    try {
      records.add(change.id(), JSON.writeValueAsBytes(change));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("Failed to encode a change", e);
    }
  }

  @Override
  public void remove(UUID id) {
    records.remove(id);
  }

  @Override
  public void close() {
    records.close();
  }
}
