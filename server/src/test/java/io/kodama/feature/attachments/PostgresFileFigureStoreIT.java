package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.FileFigureStore.Figures;
import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.FileFigureStore.Quota;
import io.kodama.feature.attachments.FileFigureStore.Wanted;
import io.kodama.feature.attachments.FileFigureStore.Whose;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.compliance.HoldStore;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests storage usage accounting for every way that files are added and removed. */
class PostgresFileFigureStoreIT {

  private static final Quota OF_PERSON = new Quota(0, 100);

  private final StoreFixture store = new StoreFixture();
  private final FileStore files = new FileStore(store.database);
  private final FileFigureStore figures = new FileFigureStore(store.database);
  private final UserId ann = store.user();
  private final RoomId room = store.group(List.of(ann));

  @AfterEach
  void close() {
    store.close();
  }

  private static Wanted room(long atLeast, long atMost) {
    return new Wanted(atLeast, atMost, Duration.ofMinutes(1));
  }

  private FileId id() {
    return new FileId(store.ids.incrementAndGet());
  }

  private FileId sent(FileId id, long size) {
    Attachment file = new Attachment(id, "plan.txt", "text/plain", size, null, null, List.of());
    files.expect(id);
    files.add(new NewFile(file, room, ann, ByteBuffer.allocate(32), NOW));
    return id;
  }

  private void message(List<FileId> taken) {
    store.messages.append(
        List.of(
            new Draft(
                room, ann, UUID.randomUUID(), "text", "x", NOW, null, Placement.PLAIN, taken)));
  }

  private void run(String sql) {
    store.database.autocommit(
        "test",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  @Test
  void shouldCountEachOnceBeforeAndAfterItIsAddedUp() {
    sent(id(), 30);
    sent(id(), 12);
    assertThat(figures.all()).isEqualTo(new Figures(2, 42));

    figures.addUp();
    sent(id(), 8);

    assertThat(figures.all()).isEqualTo(new Figures(3, 50));
    assertThat(figures.ofPerson(ann)).isEqualTo(new Figures(3, 50));
    assertThat(figures.ofPerson(store.user())).isEqualTo(new Figures(0, 0));
  }

  @Test
  void shouldForgetWhatGoesByAnyRoad() {
    FileId unsent = sent(id(), 1);
    files.remove(unsent, ann);
    sent(id(), 2);
    files.dropWaiting(NOW.plus(Duration.ofDays(3)), 10);
    FileId withMessage = sent(id(), 4);
    message(List.of(withMessage));
    figures.addUp();
    assertThat(figures.all()).isEqualTo(new Figures(1, 4));

    run("DELETE FROM messages WHERE room_id = " + room);
    run("DELETE FROM message_changes WHERE room_id = " + room);

    assertThat(figures.all()).isEqualTo(new Figures(0, 0));
    figures.addUp();
    assertThat(figures.ofPerson(ann)).isEqualTo(new Figures(0, 0));
  }

  @Test
  void shouldCountWhatIsUnderLegalHoldUntilThatIsReleased() {
    HoldStore holds = new HoldStore(store.database);
    message(List.of(sent(id(), 7)));
    long hold = holds.hold(room, "a lawsuit", Actor.OPERATOR, NOW).orElseThrow().holdId();

    run("UPDATE message_changes SET files = NULL, deleted = true WHERE room_id = " + room);
    assertThat(figures.all()).isEqualTo(new Figures(1, 7));

    holds.release(hold, Actor.OPERATOR, NOW);
    store.database.transact("forget what was held", HoldStore::sweep);

    assertThat(figures.all()).isEqualTo(new Figures(0, 0));
  }

  @Test
  void shouldHoldRoomForFilesOnTheirWayAndSayWhatIsLeft() {
    sent(id(), 30);
    FileId first = id();
    FileId second = id();

    assertThat(figures.hold(first, ann, room(40, 40), OF_PERSON)).isEqualTo(new Held.Room(40));
    assertThat(figures.hold(second, ann, room(31, 31), OF_PERSON))
        .isEqualTo(new Held.Full(Whose.PERSON, 100, 30));
    assertThat(figures.hold(second, ann, room(1, 50), OF_PERSON)).isEqualTo(new Held.Room(30));
    assertThat(figures.hold(first, ann, room(41, 41), OF_PERSON)).isInstanceOf(Held.Full.class);
    assertThat(figures.hold(id(), store.user(), room(100, 100), OF_PERSON))
        .as("somebody else's")
        .isEqualTo(new Held.Room(100));

    figures.release(second);
    sent(first, 35);

    assertThat(figures.hold(second, ann, room(35, 99), OF_PERSON))
        .as("the file has taken the place of what was held for it")
        .isEqualTo(new Held.Room(35));
  }

  @Test
  void shouldNameTheQuotaWithLessLeft() {
    sent(id(), 30);

    assertThat(figures.hold(id(), ann, room(71, 71), new Quota(90, 100)))
        .isEqualTo(new Held.Full(Whose.SERVER, 90, 60));
    assertThat(figures.hold(id(), ann, room(71, 71), new Quota(20, 100)))
        .isEqualTo(new Held.Full(Whose.SERVER, 20, 0));
  }

  @Test
  void shouldLetTenAtOnceInOnlyAsFarAsTheyFit() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Held>> ten =
          IntStream.range(0, 10)
              .<Callable<Held>>mapToObj(
                  i -> () -> figures.hold(id(), ann, room(30, 30), new Quota(100, 0)))
              .toList();
      int let = 0;
      for (Future<Held> held : threads.invokeAll(ten)) {
        let += held.get() instanceof Held.Room ? 1 : 0;
      }
      assertThat(let).isEqualTo(3);
    }
  }
}
