package io.kodama.verify.workload;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Tracks the files of a run and their states, as known to the simulated users. Thread-safe. */
final class UploadedFileRegistry {

  /** The state of a file. */
  enum FileState {
    /** Uploaded, but not attached to a message. */
    WAITING,
    /** Attached to a message. */
    SENT,
    /** Deleted, directly or with its message. */
    GONE
  }

  private final AtomicInteger next = new AtomicInteger();
  private final Map<UploadedFile, FileState> states =
      new TreeMap<>(Comparator.comparingInt(UploadedFile::number));

  int nextNumber() {
    return next.getAndIncrement();
  }

  synchronized void put(Collection<UploadedFile> files, FileState state) {
    files.forEach(one -> states.put(one, state));
  }

  synchronized List<UploadedFile> inState(FileState state) {
    return states.entrySet().stream()
        .filter(one -> one.getValue() == state)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a random file in this state, or null if there is none. */
  @Nullable UploadedFile pickRandom(FileState state, SplittableRandom random) {
    List<UploadedFile> files = inState(state);
    return files.isEmpty() ? null : files.get(random.nextInt(files.size()));
  }
}
