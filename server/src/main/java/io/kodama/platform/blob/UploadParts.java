package io.kodama.platform.blob;

import io.kodama.model.UploadId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Where the bytes of a file lie while it arrives: in parts of any size, each written once, and read
 * by any server. Which parts make up the file, and in what order, is in the store; see {@link
 * io.kodama.feature.attachments.UploadStore}. Any thread; blocks.
 */
public interface UploadParts {

  /**
   * Keeps a part: when this returns it survives the death of any process and a loss of power.
   *
   * @param part a number that no other has
   * @param draft of {@link FileVault#newDraft}; it is not there any more afterwards
   */
  void keep(UploadId upload, long part, Path draft) throws IOException;

  /** The bytes of a part; the caller closes them. */
  InputStream read(UploadId upload, long part) throws IOException;

  /** Removes all parts of an upload; where there are none they are as good as removed. */
  void remove(UploadId upload) throws IOException;

  /** Removes what a crash left: uploads to which nothing was added since. */
  void removeUntouched(Instant since) throws IOException;
}
