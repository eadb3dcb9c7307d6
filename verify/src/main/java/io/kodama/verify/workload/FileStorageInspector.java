package io.kodama.verify.workload;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Inspects a server's file storage directly, bypassing the API. Thread-safe; blocking. */
public interface FileStorageInspector {

  /**
   * A file that is not attached to a message.
   *
   * @param userId the uploader
   */
  record UnattachedFile(String fileId, String name, String userId) {}

  List<UnattachedFile> listUnattached() throws IOException;

  /** Returns the IDs of all files whose content is in storage. */
  Set<String> listStoredIds() throws IOException;

  /** Returns the IDs of all files in the database, including those scheduled for removal. */
  Set<String> listKnownIds() throws IOException;
}
