package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.DamagedIndexException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.IndexCommit;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.LockObtainFailedException;
import org.apache.lucene.store.NIOFSDirectory;
import org.jspecify.annotations.Nullable;

/** Verifies the checksums of an open index, which searches do not do. Not thread-safe. */
final class IndexVerifier {

  private record FileVersion(String name, long size, FileTime modified) {}

  private final Path folder;
  private final SnapshotDeletionPolicy commits;
  private Set<FileVersion> verified = Set.of();

  IndexVerifier(Path folder, SnapshotDeletionPolicy commits) {
    this.folder = folder;
    this.commits = commits;
  }

  /** Distinguishes damage from failures that a rebuild would not fix, such as denied access. */
  static IOException classify(Path folder, Exception failure) {
    return switch (failure) {
      case NoSuchFileException _, FileAlreadyExistsException _ ->
          new DamagedIndexException(folder, failure);
      case FileSystemException unusable -> unusable;
      case LockObtainFailedException inUse -> inUse;
      default -> new DamagedIndexException(folder, failure);
    };
  }

  void verify(boolean includeUnchanged) throws IOException {
    IndexCommit commit = pinLastCommit();
    try {
      Files.size(folder.resolve(IndexWriter.WRITE_LOCK_NAME)); // the only file before a commit
      Set<FileVersion> current = new HashSet<>();
      for (String name : commit == null ? List.<String>of() : commit.getFileNames()) {
        var attributes = Files.readAttributes(folder.resolve(name), BasicFileAttributes.class);
        FileVersion file = new FileVersion(name, attributes.size(), attributes.lastModifiedTime());
        if (includeUnchanged || !verified.contains(file)) {
          verifyChecksum(name);
        }
        current.add(file);
      }
      verified = current;
    } catch (IOException e) {
      throw classify(folder, e);
    } finally {
      if (commit != null) {
        commits.release(commit);
      }
    }
  }

  private @Nullable IndexCommit pinLastCommit() throws IOException {
    try {
      return commits.snapshot();
    } catch (IllegalStateException noCommitYet) {
      return null;
    }
  }

  /** Does not map the file, which would add it to the memory of this process. */
  private void verifyChecksum(String name) throws IOException {
    try (Directory files = new NIOFSDirectory(folder);
        IndexInput input = files.openInput(name, IOContext.READONCE)) {
      CodecUtil.checksumEntireFile(input);
    }
  }
}
