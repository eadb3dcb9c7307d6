package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import io.kodama.verify.workload.MessageApiClient.Response;
import io.kodama.verify.workload.UploadedFileRegistry.FileState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A user who uploads files and then sends a message with them attached, as applications do. Some
 * messages are deleted later, and some files are deleted or abandoned. Runs on a dedicated virtual
 * thread.
 */
final class FileSender {

  private static final int MAX_FILES_PER_MESSAGE = 3;
  private static final Duration MAX_UPLOAD_TIME = Duration.ofSeconds(4);

  private final RunContext world;
  private final OperationExecutor executor;
  private final SimulatedUser person;
  private final String room;
  private final UploadedFileRegistry registry;
  private final MessageApiClient messages;
  private final FileApiClient files;
  private final SplittableRandom random;
  private final Thread thread;

  /** All uploads that the server confirmed. */
  private final Set<UploadedFile> uploaded = new LinkedHashSet<>();

  /** The files of this sender's undeleted messages, by message number. */
  private final Map<Long, List<UploadedFile>> sent = new HashMap<>();

  /** The numbers of all accepted messages. */
  private final Set<Long> accepted = new HashSet<>();

  private volatile boolean stopping;

  FileSender(
      RunContext world,
      SimulatedUser person,
      String room,
      UploadedFileRegistry registry,
      MessageApiClient messages,
      FileApiClient files,
      SplittableRandom random) {
    this.world = world;
    this.executor = new OperationExecutor(world, person);
    this.person = person;
    this.room = room;
    this.registry = registry;
    this.messages = messages;
    this.files = files;
    this.random = random;
    this.thread = Thread.ofVirtual().name("files-" + person.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Stops the sender. Returns false if its last request did not complete in time. */
  boolean stop(long millis) throws InterruptedException {
    stopping = true;
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!stopping) {
      int roll = random.nextInt(100);
      if (roll < 15 && !sent.isEmpty()) {
        deleteMessage();
      } else {
        List<UploadedFile> batch = upload();
        if (!batch.isEmpty()) {
          if (roll < 70) {
            send(batch);
          } else if (roll < 80) {
            raceSendAndDelete(batch);
          } else if (roll < 90) {
            deleteFile(batch.getFirst());
          }
        }
      }
      world.think(random.nextLong(50_000_000, 900_000_000));
    }
  }

  private List<UploadedFile> upload() {
    List<UploadedFile> batch = new ArrayList<>();
    int count = random.nextInt(4) == 0 ? random.nextInt(2, MAX_FILES_PER_MESSAGE + 1) : 1;
    for (int i = 0; i < count; i++) {
      Duration time =
          random.nextInt(5) == 0
              ? Duration.ofMillis(random.nextLong(MAX_UPLOAD_TIME.toMillis()))
              : Duration.ZERO;
      UploadedFile file = files.upload(person, registry.nextNumber(), time);
      if (file != null) {
        batch.add(file);
      }
    }
    uploaded.addAll(batch);
    registry.put(batch, FileState.WAITING);
    return batch;
  }

  /**
   * Sends each unattached file in a separate message: abandoned uploads, and uploads whose response
   * was lost. Call only after the sender has stopped.
   *
   * @param waiting the unattached files in the store
   */
  void sendUnattached(List<FileStorageInspector.UnattachedFile> waiting) {
    Set<UploadedFile> remaining = new LinkedHashSet<>(registry.inState(FileState.WAITING));
    remaining.retainAll(uploaded);
    for (FileStorageInspector.UnattachedFile one : waiting) {
      if (one.userId().equals(person.userId())) {
        remaining.add(new UploadedFile(TestFileGenerator.number(one.name()), one.fileId()));
      }
    }
    remaining.forEach(one -> send(List.of(one)));
  }

  /** Returns the numbers of all accepted messages. Call only after the sender has stopped. */
  Set<Long> accepted() {
    return accepted;
  }

  private void send(List<UploadedFile> batch) {
    long n = world.numbers().next(world.journal().now());
    String clientId = world.numbers().text(n);
    List<String> ids = batch.stream().map(UploadedFile::id).toList();
    boolean done =
        executor.execute(
            n,
            OperationType.SEND_FILES,
            batch.stream()
                .map(one -> String.valueOf(one.number()))
                .collect(Collectors.joining(" ")),
            () -> messages.send(person, room, clientId, ids));
    if (done) {
      registry.put(batch, FileState.SENT);
      sent.put(n, batch);
      accepted.add(n);
    }
  }

  /** Races sending the message against deleting one of its files. */
  private void raceSendAndDelete(List<UploadedFile> batch) {
    UploadedFile one = batch.getLast();
    boolean[] deleted = new boolean[1];
    Thread other = Thread.ofVirtual().start(() -> deleted[0] = deleteFile(one));
    send(batch);
    try {
      other.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (deleted[0]) {
      registry.put(List.of(one), FileState.GONE);
    }
  }

  private boolean deleteFile(UploadedFile file) {
    int[] tries = new int[1];
    boolean deleted =
        executor.execute(
            Event.FOREIGN,
            OperationType.TAKE_BACK_FILE,
            String.valueOf(file.number()),
            () -> {
              tries[0]++;
              Response answer = files.delete(person, file);
              // A 404 on a retry may mean that an earlier attempt succeeded.
              return answer.status() == 404 && tries[0] > 1
                  ? new Response(204, answer.body())
                  : answer;
            });
    if (deleted) {
      registry.put(List.of(file), FileState.GONE);
    }
    return deleted;
  }

  /** Deletes a recent message. Deletion needs the sequence number, which is read from a page. */
  private void deleteMessage() {
    try {
      for (JsonNode message : messages.newest(person, room).body().path("messages")) {
        long n = world.numbers().number(message.path("client_id").asText());
        List<UploadedFile> batch = sent.remove(n);
        if (batch != null) {
          long seq = message.path("seq").asLong();
          if (executor.execute(
              n, OperationType.DELETE, "", () -> messages.delete(person, room, seq))) {
            registry.put(batch, FileState.GONE);
          }
          return;
        }
      }
    } catch (IOException e) {
      // try again in a later round
    }
  }
}
