package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.workload.UploadedFileRegistry.FileState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Records the final state of a room's files after all senders have stopped. */
final class FileInventory {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** How long a file's content may remain in storage after its message is deleted. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(60);

  private final RunContext world;
  private final UploadedFileRegistry registry;
  private final MessageApiClient messages;
  private final FileApiClient files;
  private final String room;

  FileInventory(
      RunContext world,
      UploadedFileRegistry registry,
      MessageApiClient messages,
      FileApiClient files,
      String room) {
    this.world = world;
    this.registry = registry;
    this.messages = messages;
    this.files = files;
    this.room = room;
  }

  /**
   * Makes each member read all messages and download all files, and makes the non-member try the
   * downloads too. Returns false if a member did not get every response in time.
   */
  boolean read(List<SimulatedUser> members, SimulatedUser nonMember, long deadline)
      throws InterruptedException {
    AtomicBoolean ok = new AtomicBoolean(true);
    List<Thread> threads = new ArrayList<>();
    for (SimulatedUser member : members) {
      threads.add(
          Thread.startVirtualThread(
              () -> {
                if (!readAll(member, deadline)) {
                  ok.set(false);
                }
              }));
    }
    threads.add(
        Thread.startVirtualThread(
            () ->
                registry
                    .inState(FileState.SENT)
                    .forEach(one -> download(nonMember, one, false, deadline))));
    for (Thread thread : threads) {
      thread.join();
    }
    return ok.get();
  }

  private boolean readAll(SimulatedUser member, long deadline) {
    List<UploadedFile> shown = new ArrayList<>();
    for (JsonNode message : readWithRetry(member, deadline)) {
      List<UploadedFile> of = FileDownloader.filesOf(message);
      long n = world.numbers().number(message.path("client_id").asText());
      boolean deleted = message.path("message_type").asText().equals("deleted");
      List<Integer> numbers = of.stream().map(UploadedFile::number).toList();
      world
          .journal()
          .write(at -> new Event.FinalAttachments(at, member.number(), n, deleted, numbers));
      shown.addAll(of);
    }
    boolean ok = !shown.isEmpty();
    for (UploadedFile file : shown) {
      ok &= download(member, file, true, deadline);
    }
    for (UploadedFile file : registry.inState(FileState.GONE)) {
      ok &= download(member, file, false, deadline);
    }
    return ok;
  }

  private List<JsonNode> readWithRetry(SimulatedUser member, long deadline) {
    while (System.nanoTime() < deadline) {
      try {
        return FileWorkload.readAllMessages(messages, member, room);
      } catch (IOException e) {
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    return List.of();
  }

  /** Retries the download until the server returns a definitive response. */
  private boolean download(SimulatedUser person, UploadedFile file, boolean shown, long deadline) {
    int status = files.download(person, file, shown);
    while ((status == 0 || status == 429 || status >= 500) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(RETRY_NANOS);
      status = files.download(person, file, shown);
    }
    return status != 0 && status < 500;
  }

  /**
   * Waits, up to the removal timeout, until the content of deleted files has left storage, and
   * records what remains.
   */
  void recordLeftoverBlobs(FileStorageInspector storage) throws IOException {
    Map<String, Integer> deletedFiles = new HashMap<>();
    registry.inState(FileState.GONE).forEach(one -> deletedFiles.put(one.id(), one.number()));
    if (storage.listStoredIds().isEmpty() && !registry.inState(FileState.SENT).isEmpty()) {
      throw new IOException("files exist, but no data was found in the storage location");
    }
    long deadline = System.nanoTime() + REMOVAL_TIMEOUT.toNanos();
    List<Integer> left = findLeftovers(storage, deletedFiles);
    while (!left.isEmpty() && System.nanoTime() < deadline) {
      LockSupport.parkNanos(RETRY_NANOS);
      left = findLeftovers(storage, deletedFiles);
    }
    List<Integer> stored = left;
    world.journal().write(at -> new Event.StoredFiles(at, stored));
  }

  /** Returns the files that are still in storage but should not be. */
  private static List<Integer> findLeftovers(
      FileStorageInspector storage, Map<String, Integer> deletedFiles) throws IOException {
    List<Integer> left = new ArrayList<>();
    Set<String> stored = storage.listStoredIds();
    Set<String> known = storage.listKnownIds();
    for (String id : stored) {
      Integer number = deletedFiles.get(id);
      if (number != null) {
        left.add(number);
      } else if (!known.contains(id)) {
        left.add((int) Event.FOREIGN);
      }
    }
    return left;
  }
}
