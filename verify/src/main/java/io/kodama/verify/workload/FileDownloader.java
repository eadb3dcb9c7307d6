package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.workload.UploadedFileRegistry.FileState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A user who downloads the files of a room's latest messages, and also tries files that should be
 * inaccessible: unattached and deleted ones. Runs on a dedicated virtual thread.
 */
final class FileDownloader {

  private static final List<FileState> STATES =
      List.of(FileState.WAITING, FileState.SENT, FileState.GONE);

  private final RunContext world;
  private final SimulatedUser person;
  private final String room;
  private final UploadedFileRegistry registry;
  private final MessageApiClient messages;
  private final FileApiClient files;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean stopping;

  FileDownloader(
      RunContext world,
      SimulatedUser person,
      String room,
      UploadedFileRegistry registry,
      MessageApiClient messages,
      FileApiClient files,
      SplittableRandom random) {
    this.world = world;
    this.person = person;
    this.room = room;
    this.registry = registry;
    this.messages = messages;
    this.files = files;
    this.random = random;
    this.thread = Thread.ofVirtual().name("viewer-" + person.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  boolean stop(long millis) throws InterruptedException {
    stopping = true;
    return thread.join(Duration.ofMillis(millis));
  }

  private void run() {
    while (!stopping) {
      FileState state = STATES.get(random.nextInt(STATES.size()));
      UploadedFile any = registry.pickRandom(state, random);
      List<UploadedFile> shown = random.nextBoolean() ? latestFiles() : List.of();
      if (!shown.isEmpty()) {
        files.download(person, shown.get(random.nextInt(shown.size())), true);
      } else if (any != null) {
        files.download(person, any, false);
      }
      world.think(random.nextLong(20_000_000, 400_000_000));
    }
  }

  private List<UploadedFile> latestFiles() {
    try {
      List<UploadedFile> shown = new ArrayList<>();
      for (JsonNode message : messages.newest(person, room).body().path("messages")) {
        shown.addAll(filesOf(message));
      }
      return shown;
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns the files attached to a message. */
  static List<UploadedFile> filesOf(JsonNode message) {
    List<UploadedFile> attached = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      attached.add(
          new UploadedFile(
              TestFileGenerator.number(file.path("name").asText()), file.path("file_id").asText()));
    }
    return attached;
  }
}
