package io.kodama.platform.blob;

import io.kodama.model.FileId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A blob store for use during a migration. New files are written to the first store, and reads fall
 * back to the second. While one store is unavailable, files in the other remain readable.
 */
public record TwoPlaces(FileVault first, FileVault second) implements FileVault {

  @Override
  public Path newDraft() throws IOException {
    return first.newDraft();
  }

  @Override
  public OutputStream write(Path draft) throws IOException {
    return first.write(draft);
  }

  @Override
  public void keep(FileId id, Path draft) throws IOException {
    first.keep(id, draft);
  }

  @Override
  public void keepPreview(FileId id, int width, Path draft) throws IOException {
    first.keepPreview(id, width, draft);
  }

  @Override
  public Optional<Source> find(FileId id) throws IOException {
    return find(vault -> vault.find(id));
  }

  @Override
  public Optional<Source> findPreview(FileId id, int width) throws IOException {
    return find(vault -> vault.findPreview(id, width));
  }

  private interface Question {
    Optional<Source> ask(FileVault vault) throws IOException;
  }

  private Optional<Source> find(Question question) throws IOException {
    Optional<Source> found;
    try {
      found = question.ask(first);
    } catch (IOException away) {
      found = question.ask(second);
      if (found.isEmpty()) {
        throw away;
      }
    }
    return found.isPresent() ? found : question.ask(second);
  }

  @Override
  public void remove(FileId id) throws IOException {
    first.remove(id);
    second.remove(id);
  }

  @Override
  public long freeBytes() {
    return first.freeBytes();
  }
}
