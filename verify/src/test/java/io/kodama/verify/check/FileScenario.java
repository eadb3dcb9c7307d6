package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates a room with file uploads in which every guarantee holds. Part of {@code
 * HistoryScenario}.
 */
final class FileScenario {

  static final int ROOM = 50;

  /** The room's members. The last one is removed and added back. */
  static final List<Integer> MEMBERS = List.of(20, 21, 22);

  static final int NON_MEMBER = 23;

  /** The first message, which is never deleted, and its only file. */
  static final long KEPT = 1_000;

  static final int KEPT_FILE = 0;

  /** The second message, which is deleted, and its only file. */
  static final long DELETED = 1_001;

  static final int DELETED_FILE = 1;

  /** A file that stays unattached until the end of the run. */
  static final int UNATTACHED_FILE = 2;

  private static final int GUEST = 22;
  private static final int OTHERS = 10;

  private final List<Event> events = new ArrayList<>();
  private final SplittableRandom random;

  /** The files of the undeleted messages. */
  private final TreeMap<Long, List<Integer>> filesByMessage = new TreeMap<>();

  private final List<Long> deleted = new ArrayList<>();
  private final List<Integer> deletedFiles = new ArrayList<>();
  private long now;
  private int files;
  private int operations = 2_000;
  private int changes = 2_000;
  private long messages = KEPT;

  private FileScenario(SplittableRandom random, long now) {
    this.random = random;
    this.now = now;
  }

  static List<Event> generate(SplittableRandom random, long now) {
    FileScenario story = new FileScenario(random, now);
    story.events.add(new Event.Room(story.now++, ROOM, "files", MEMBERS));
    long kept = story.send(List.of(story.upload(true)));
    long deleted = story.send(List.of(story.upload(true)));
    story.delete(deleted);
    int waiting = story.upload(true);
    story.open(MEMBERS.getLast(), waiting, false, 404);
    for (int i = 0; i < OTHERS; i++) {
      story.step();
    }
    if (kept != KEPT || deleted != DELETED || waiting != UNATTACHED_FILE) {
      throw new AssertionError("the tests rely on these numbers");
    }
    story.send(List.of(waiting));
    story.end();
    return story.events;
  }

  static String sha256(int file) {
    return "sha-" + file;
  }

  private void step() {
    int dice = random.nextInt(10);
    if (dice < 5) {
      long n =
          send(IntStream.rangeClosed(0, random.nextInt(3)).mapToObj(i -> upload(true)).toList());
      filesByMessage.getOrDefault(n, List.of()).forEach(file -> open(anyMember(), file, true, 200));
      if (random.nextInt(3) == 0) {
        delete(n);
      }
    } else if (dice < 6) {
      upload(false);
    } else if (dice < 7) {
      sendWithoutOneThatIsTakenBack();
    } else if (dice < 8) {
      open(NON_MEMBER, KEPT_FILE, false, 404);
    } else {
      comeAndGo();
    }
  }

  private int anyMember() {
    return MEMBERS.get(random.nextInt(MEMBERS.size()));
  }

  private int upload(boolean kept) {
    int file = files++;
    events.add(new Event.Upload(now++, MEMBERS.getFirst(), file, 10, sha256(file)));
    events.add(new Event.Uploaded(now++, file, kept, kept ? "201" : "lost"));
    return file;
  }

  private long send(List<Integer> some) {
    long n = messages++;
    filesByMessage.put(n, some);
    wish(n, OperationType.SEND_FILES, text(some));
    return n;
  }

  private static String text(List<Integer> some) {
    return some.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  private void sendWithoutOneThatIsTakenBack() {
    int stays = upload(true);
    int goes = upload(true);
    long n = send(List.of(stays, goes));
    wish(Event.FOREIGN, OperationType.TAKE_BACK_FILE, String.valueOf(goes));
    deletedFiles.add(goes);
    filesByMessage.put(n, List.of(stays));
  }

  private void delete(long n) {
    wish(n, OperationType.DELETE, "");
    deletedFiles.addAll(filesByMessage.getOrDefault(n, List.of()));
    filesByMessage.remove(n);
    deleted.add(n);
  }

  private void wish(long n, OperationType deed, String what) {
    events.add(new Event.OperationRequest(now++, operations, MEMBERS.getFirst(), n, deed, what));
    events.add(new Event.OperationResult(now++, operations++, true, 1, "200"));
  }

  private void comeAndGo() {
    change(false);
    open(GUEST, KEPT_FILE, true, 404);
    change(true);
    open(GUEST, KEPT_FILE, true, 200);
  }

  private void change(boolean add) {
    events.add(new Event.MembershipRequest(now++, changes, add, ROOM, GUEST));
    events.add(new Event.MembershipResult(now++, changes++, true, "204"));
  }

  private void open(int user, int file, boolean shown, int status) {
    long asked = now++;
    String sum = status == 200 ? sha256(file) : "";
    events.add(new Event.Download(now++, user, ROOM, file, asked, shown, status, sum));
  }

  private void end() {
    for (int user : MEMBERS) {
      filesByMessage.forEach(
          (n, some) -> events.add(new Event.FinalAttachments(now++, user, n, false, some)));
      deleted.forEach(n -> events.add(new Event.FinalAttachments(now++, user, n, true, List.of())));
      filesByMessage.values().forEach(some -> some.forEach(file -> open(user, file, true, 200)));
      deletedFiles.forEach(file -> open(user, file, true, 404));
    }
    filesByMessage
        .values()
        .forEach(some -> some.forEach(file -> open(NON_MEMBER, file, false, 404)));
    events.add(
        new Event.StoredFiles(
            now++, filesByMessage.values().stream().flatMap(List::stream).toList()));
  }
}
