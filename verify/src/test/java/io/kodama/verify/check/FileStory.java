package io.kodama.verify.check;

import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates a room with file uploads in which every guarantee holds. Part of {@code Story}. */
final class FileStory {

  static final int ROOM = 50;

  /** The room's members. The last one is removed and added back. */
  static final List<Integer> MEMBERS = List.of(20, 21, 22);

  static final int STRANGER = 23;

  /** The first message, which is never deleted, and its only file. */
  static final long KEPT = 1_000;

  static final int KEPT_FILE = 0;

  /** The second message, which is deleted, and its only file. */
  static final long DELETED = 1_001;

  static final int DELETED_FILE = 1;

  /** A file that stays unattached until the end of the run. */
  static final int WAITING_FILE = 2;

  private static final int GUEST = 22;
  private static final int OTHERS = 10;

  private final List<Event> events = new ArrayList<>();
  private final SplittableRandom random;

  /** The files of the undeleted messages. */
  private final TreeMap<Long, List<Integer>> standing = new TreeMap<>();

  private final List<Long> deleted = new ArrayList<>();
  private final List<Integer> gone = new ArrayList<>();
  private long now;
  private int files;
  private int wishes = 2_000;
  private int changes = 2_000;
  private long messages = KEPT;

  private FileStory(SplittableRandom random, long now) {
    this.random = random;
    this.now = now;
  }

  static List<Event> tell(SplittableRandom random, long now) {
    FileStory story = new FileStory(random, now);
    story.events.add(new Event.Room(story.now++, ROOM, "files", MEMBERS));
    long kept = story.send(List.of(story.upload(true)));
    long deleted = story.send(List.of(story.upload(true)));
    story.delete(deleted);
    int waiting = story.upload(true);
    story.open(MEMBERS.getLast(), waiting, false, 404);
    for (int i = 0; i < OTHERS; i++) {
      story.step();
    }
    if (kept != KEPT || deleted != DELETED || waiting != WAITING_FILE) {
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
      standing.getOrDefault(n, List.of()).forEach(file -> open(anyMember(), file, true, 200));
      if (random.nextInt(3) == 0) {
        delete(n);
      }
    } else if (dice < 6) {
      upload(false);
    } else if (dice < 7) {
      sendWithoutOneThatIsTakenBack();
    } else if (dice < 8) {
      open(STRANGER, KEPT_FILE, false, 404);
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
    standing.put(n, some);
    wish(n, Deed.SEND_FILES, text(some));
    return n;
  }

  private static String text(List<Integer> some) {
    return some.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  private void sendWithoutOneThatIsTakenBack() {
    int stays = upload(true);
    int goes = upload(true);
    long n = send(List.of(stays, goes));
    wish(Event.FOREIGN, Deed.TAKE_BACK_FILE, String.valueOf(goes));
    gone.add(goes);
    standing.put(n, List.of(stays));
  }

  private void delete(long n) {
    wish(n, Deed.DELETE, "");
    gone.addAll(standing.getOrDefault(n, List.of()));
    standing.remove(n);
    deleted.add(n);
  }

  private void wish(long n, Deed deed, String what) {
    events.add(new Event.Wish(now++, wishes, MEMBERS.getFirst(), n, deed, what));
    events.add(new Event.Granted(now++, wishes++, true, 1, "200"));
  }

  private void comeAndGo() {
    change(false);
    open(GUEST, KEPT_FILE, true, 404);
    change(true);
    open(GUEST, KEPT_FILE, true, 200);
  }

  private void change(boolean add) {
    events.add(new Event.Change(now++, changes, add, ROOM, GUEST));
    events.add(new Event.Changed(now++, changes++, true, "204"));
  }

  private void open(int user, int file, boolean shown, int status) {
    long asked = now++;
    String sum = status == 200 ? sha256(file) : "";
    events.add(new Event.Opened(now++, user, ROOM, file, asked, shown, status, sum));
  }

  private void end() {
    for (int user : MEMBERS) {
      standing.forEach((n, some) -> events.add(new Event.Stands(now++, user, n, false, some)));
      deleted.forEach(n -> events.add(new Event.Stands(now++, user, n, true, List.of())));
      standing.values().forEach(some -> some.forEach(file -> open(user, file, true, 200)));
      gone.forEach(file -> open(user, file, true, 404));
    }
    standing.values().forEach(some -> some.forEach(file -> open(STRANGER, file, false, 404)));
    events.add(new Event.Lying(now++, standing.values().stream().flatMap(List::stream).toList()));
  }
}
