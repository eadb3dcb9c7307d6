package io.kodama.platform.blob;

import io.kodama.model.FileId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the bytes of files lie, each under its id, written once and never changed. Any thread;
 * blocks.
 */
public interface FileVault {

  /**
   * A new empty file on this machine, to be written, looked at and then kept. Whoever asks for it
   * removes it unless it is kept; what a crash leaves is removed later.
   */
  Path newDraft() throws IOException;

  /**
   * Writes a draft of {@link #newDraft} at the pace of the disk, so that messages do not wait for
   * files. It is not synced when it is closed: {@link #keep} does that.
   */
  OutputStream write(Path draft) throws IOException;

  /**
   * Keeps a draft: when this returns it survives the death of any process and a loss of power.
   *
   * @param draft of {@link #newDraft}; it is not there any more afterwards
   */
  void keep(FileId id, Path draft) throws IOException;

  /**
   * Keeps a smaller picture of a file beside it, under its width; it goes with the file. Whether it
   * survives a loss of power does not matter: it comes first.
   */
  void keepPreview(FileId id, int width, Path draft) throws IOException;

  /**
   * The file, to be read; empty when it was never kept, or removed since.
   *
   * @throws IOException when nobody can say now
   */
  Optional<Source> find(FileId id) throws IOException;

  /** The same for a smaller picture. */
  Optional<Source> findPreview(FileId id, int width) throws IOException;

  /** Removes a file and its previews; one that is not there is as good as removed. */
  void remove(FileId id) throws IOException;

  /** How many bytes a draft has room for. */
  long freeBytes();
}
