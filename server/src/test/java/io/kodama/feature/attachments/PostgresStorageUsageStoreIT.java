package io.kodama.feature.attachments;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.attachments.StorageUsageStore.Quota;
import io.kodama.feature.attachments.StorageUsageStore.QuotaScope;
import io.kodama.feature.attachments.StorageUsageStore.ReservationRequest;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
import io.kodama.feature.attachments.StorageUsageStore.Usage;
import io.kodama.feature.compliance.LegalHoldStore;
import io.kodama.model.Attachment;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests storage usage accounting for every way that files are added and removed. */
class PostgresStorageUsageStoreIT {

  private static final Quota USER_QUOTA = new Quota(0, 100);

  private final StoreFixture store = new StoreFixture();
  private final FileStore files = new FileStore(store.database);
  private final StorageUsageStore usage = new StorageUsageStore(store.database);
  private final UserId ann = store.user();
  private final RoomId room = store.group(List.of(ann));

  @AfterEach
  void close() {
    store.close();
  }

  private static ReservationRequest reservation(long atLeast, long atMost) {
    return new ReservationRequest(atLeast, atMost, Duration.ofMinutes(1));
  }

  private FileId id() {
    return new FileId(store.ids.incrementAndGet());
  }

  private FileId upload(FileId id, long size) {
    Attachment file = new Attachment(id, "plan.txt", "text/plain", size, null, null, List.of());
    files.registerPending(id);
    files.add(new NewFile(file, room, ann, ByteBuffer.allocate(32), NOW));
    return id;
  }

  private void message(List<FileId> taken) {
    store.messages.append(List.of(new DraftBuilder(room, ann, "x", NOW).fileIds(taken).build()));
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
  void shouldCountEachFileOnceBeforeAndAfterAggregation() {
    upload(id(), 30);
    upload(id(), 12);
    assertThat(usage.totalUsage()).isEqualTo(new Usage(2, 42));

    usage.aggregate();
    upload(id(), 8);

    assertThat(usage.totalUsage()).isEqualTo(new Usage(3, 50));
    assertThat(usage.userUsage(ann)).isEqualTo(new Usage(3, 50));
    assertThat(usage.userUsage(store.user())).isEqualTo(new Usage(0, 0));
  }

  @Test
  void shouldSubtractFilesRemovedInAnyWay() {
    FileId unsent = upload(id(), 1);
    files.delete(unsent, ann);
    upload(id(), 2);
    files.deleteUnattached(NOW.plus(Duration.ofDays(3)), 10);
    FileId withMessage = upload(id(), 4);
    message(List.of(withMessage));
    usage.aggregate();
    assertThat(usage.totalUsage()).isEqualTo(new Usage(1, 4));

    run("/* unversioned */ DELETE FROM messages WHERE room_id = " + room);
    run("/* unversioned */ DELETE FROM message_changes WHERE room_id = " + room);

    assertThat(usage.totalUsage()).isEqualTo(new Usage(0, 0));
    usage.aggregate();
    assertThat(usage.userUsage(ann)).isEqualTo(new Usage(0, 0));
  }

  @Test
  void shouldCountFilesUnderLegalHoldUntilRelease() {
    LegalHoldStore holds = new LegalHoldStore(store.database);
    message(List.of(upload(id(), 7)));
    long hold = holds.create(room, "a lawsuit", Actor.OPERATOR, NOW).orElseThrow().holdId();

    run(
        "/* unversioned */ UPDATE message_changes SET files = NULL, deleted = true WHERE room_id = "
            + room);
    assertThat(usage.totalUsage()).isEqualTo(new Usage(1, 7));

    holds.release(hold, Actor.OPERATOR, NOW);
    store.database.transact("forget what was held", LegalHoldStore::sweep);

    assertThat(usage.totalUsage()).isEqualTo(new Usage(0, 0));
  }

  @Test
  void shouldReserveSpaceForUploadsAndReportRemainder() {
    upload(id(), 30);
    FileId first = id();
    FileId second = id();

    assertThat(usage.reserve(first, ann, reservation(40, 40), USER_QUOTA))
        .isEqualTo(new ReservationResult.Reserved(40));
    assertThat(usage.reserve(second, ann, reservation(31, 31), USER_QUOTA))
        .isEqualTo(new ReservationResult.QuotaExceeded(QuotaScope.PERSON, 100, 30));
    assertThat(usage.reserve(second, ann, reservation(1, 50), USER_QUOTA))
        .isEqualTo(new ReservationResult.Reserved(30));
    assertThat(usage.reserve(first, ann, reservation(41, 41), USER_QUOTA))
        .isInstanceOf(ReservationResult.QuotaExceeded.class);
    assertThat(usage.reserve(id(), store.user(), reservation(100, 100), USER_QUOTA))
        .as("somebody else's")
        .isEqualTo(new ReservationResult.Reserved(100));

    usage.release(second);
    upload(first, 35);

    assertThat(usage.reserve(second, ann, reservation(35, 99), USER_QUOTA))
        .as("the file replaces its reservation")
        .isEqualTo(new ReservationResult.Reserved(35));
  }

  @Test
  void shouldReportQuotaWithLeastRemaining() {
    upload(id(), 30);

    assertThat(usage.reserve(id(), ann, reservation(71, 71), new Quota(90, 100)))
        .isEqualTo(new ReservationResult.QuotaExceeded(QuotaScope.SERVER, 90, 60));
    assertThat(usage.reserve(id(), ann, reservation(71, 71), new Quota(20, 100)))
        .isEqualTo(new ReservationResult.QuotaExceeded(QuotaScope.SERVER, 20, 0));
  }

  @Test
  void shouldEnforceQuotaForConcurrentReservations() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<ReservationResult>> ten =
          IntStream.range(0, 10)
              .<Callable<ReservationResult>>mapToObj(
                  i -> () -> usage.reserve(id(), ann, reservation(30, 30), new Quota(100, 0)))
              .toList();
      int granted = 0;
      for (Future<ReservationResult> result : threads.invokeAll(ten)) {
        granted += result.get() instanceof ReservationResult.Reserved ? 1 : 0;
      }
      assertThat(granted).isEqualTo(3);
    }
  }
}
