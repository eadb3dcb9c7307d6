package io.kodama.feature.attachments;

import io.kodama.platform.blob.FileVault;
import java.util.Optional;

/**
 * What the API reaches files through.
 *
 * @param kept where there is a place for files; a cluster has none until it is given one
 */
public record FilePorts(
    FileStore store, FileFigureStore figures, FileLinks links, Optional<Kept> kept) {

  /** Where files lie, and who takes them in, at once or in parts. */
  public record Kept(FileVault vault, Receiver receiver, Uploads uploads) {}
}
