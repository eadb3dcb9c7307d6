package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.compliance.RetentionStore.ExpiryResult;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.OrphanedPostgres;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests abrupt termination of PostgreSQL, its guard process and the server. */
@Tag("system")
public class EmbeddedPostgresCrashIT {

  @TempDir private static Path folder;

  @Test
  void shouldKeepCommittedMessagesInOrderWhenPostgresIsKilled() throws Exception {
    AtomicLong ids = new AtomicLong();
    UserId ann = new UserId(1);
    RoomId room = new RoomId(2);
    List<Message> acked = new ArrayList<>();
    AtomicInteger failures = new AtomicInteger();
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder);
        ChatDatabase database = new ChatDatabase(config(postgres))) {
      new SchemaMigrator(database).migrate();
      new UserStore(database).createAll(List.of(new NewUser(ann, "ann", "Ann", null, NOW)));
      new PostgresRoomStore(database)
          .create(new NewRoom(room, RoomType.GROUP, "room", ann, List.of(), NOW));
      PostgresMessageStore messages = new PostgresMessageStore(database, ids::incrementAndGet);

      for (int batch = 0; batch < 60; batch++) {
        List<Draft> drafts =
            IntStream.range(0, 50).mapToObj(i -> draft(room, ann, "m" + i)).toList();
        boolean kills = batch % 20 == 10;
        Thread killer =
            Thread.ofVirtual()
                .start(
                    () -> {
                      if (kills) {
                        postmaster(folder).destroyForcibly();
                      }
                    });
        acked.addAll(appendWithRetry(messages, drafts, failures));
        killer.join();
      }

      assertThat(failures.get()).as("the kills were noticed").isPositive();
      assertThat(acked.stream().map(Message::seq))
          .containsExactlyElementsOf(LongStream.rangeClosed(1, 3000).boxed().toList());
      assertThat(messages.readPage(room, new PageRange.After(0), 10_000, RoomHead.START).messages())
          .isEqualTo(acked);
    }
  }

  @Test
  void shouldResumeExpiryWhenPostgresIsKilled() throws Exception {
    AtomicLong ids = new AtomicLong(10_000);
    UserId ann = new UserId(3);
    RoomId room = new RoomId(4);
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder);
        ChatDatabase database = new ChatDatabase(config(postgres))) {
      new SchemaMigrator(database).migrate();
      new UserStore(database).createAll(List.of(new NewUser(ann, "eve", "Eve", null, NOW)));
      new PostgresRoomStore(database)
          .create(new NewRoom(room, RoomType.GROUP, "room", ann, List.of(), NOW));
      PostgresMessageStore messages = new PostgresMessageStore(database, ids::incrementAndGet);
      messages.append(IntStream.range(0, 3000).mapToObj(i -> draft(room, ann, "m" + i)).toList());
      PostgresRetentionStore retention = new PostgresRetentionStore(database);
      Instant later = NOW.plus(Duration.ofDays(2));

      Thread killer = Thread.ofVirtual().start(() -> postmaster(folder).destroyForcibly());
      await()
          .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
          .until(() -> retention.expire(room, 1, later) == ExpiryResult.DONE);

      killer.join();

      // The kill may take effect only after the last step.
      await()
          .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
          .untilAsserted(
              () -> {
                List<Message> left =
                    messages
                        .readPage(room, new PageRange.After(0), 10_000, RoomHead.START)
                        .messages();
                assertThat(left).hasSize(3000).allMatch(Message::isDeleted);
                assertThat(left)
                    .extracting(message -> message.revision().rev())
                    .doesNotHaveDuplicates();
                assertThat(retention.listOverdue(1, later, 10)).isEmpty();
              });
    }
  }

  /** Retries the same batch until its outcome is known, as a worker does. */
  private static List<Message> appendWithRetry(
      PostgresMessageStore messages, List<Draft> drafts, AtomicInteger failures) {
    List<AppendOutcome> outcomes =
        await()
            .until(
                () -> {
                  try {
                    return messages.append(drafts);
                  } catch (StoreUnavailableException e) {
                    failures.incrementAndGet();
                    return List.<AppendOutcome>of();
                  }
                },
                answer -> !answer.isEmpty());
    List<Message> result = new ArrayList<>();
    for (AppendOutcome outcome : outcomes) {
      result.add(
          switch (outcome) {
            case AppendOutcome.Stored(Message message, _, _) -> message;
            case AppendOutcome.Duplicate(Message message, _) -> message;
            case AppendOutcome.NotMember rejected -> throw new AssertionError(rejected);
          });
    }
    return result;
  }

  @Test
  void shouldLeaveNothingRunningWhenTheServerIsKilled() throws Exception {
    Process server = startServer();
    ProcessHandle postgres = postmaster(folder);

    server.destroyForcibly().waitFor();

    await().until(() -> !postgres.isAlive());
  }

  @Test
  void shouldStartWhilePostgresOfKilledServerIsStopping() throws Exception {
    startServer().destroyForcibly().waitFor();

    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder)) {
      assertThat(postgres.jdbcUrl()).contains("127.0.0.1");
      assertThat(postmaster(folder).isAlive()).isTrue();
    }
  }

  @Test
  void shouldStopOrphanedPostgresOfKilledServer() throws Exception {
    Process server = startServer();
    ProcessHandle orphan = postmaster(folder);
    watcher(orphan).ifPresent(ProcessHandle::destroyForcibly);
    server.destroyForcibly().waitFor();
    assertThat(orphan.isAlive()).isTrue();

    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder)) {
      assertThat(postgres.jdbcUrl()).contains("127.0.0.1");
      assertThat(orphan.isAlive()).isFalse();
      assertThat(postmaster(folder).pid()).isNotEqualTo(orphan.pid());
    }
  }

  @Test
  void shouldIgnorePidFileOfUnrelatedProcess() throws Exception {
    EmbeddedPostgres.start(folder).close();
    Path data = folder.resolve("postgres/data");
    Files.writeString(
        data.resolve("postmaster.pid"),
        "%d%n%s%n1%n5432%n%n127.0.0.1%n1 1%nready%n"
            .formatted(ProcessHandle.current().pid(), data));

    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder)) {
      assertThat(postgres.jdbcUrl()).contains("127.0.0.1");
      assertThat(postmaster(folder).pid()).isNotEqualTo(ProcessHandle.current().pid());
    }
  }

  /**
   * Returns the other child of the shell that guards PostgreSQL, which waits for the pipe to close.
   */
  private static Optional<ProcessHandle> watcher(ProcessHandle postgres) {
    return postgres.parent().stream()
        .flatMap(ProcessHandle::children)
        .filter(child -> child.pid() != postgres.pid())
        .findFirst();
  }

  /** Starts a separate process that only runs an embedded PostgreSQL. */
  private static Process startServer() throws IOException {
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ServerProcess.class.getName(),
                folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    BufferedReader out =
        new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
    String line = out.readLine();
    while (line != null && !line.equals("started")) {
      line = out.readLine();
    }
    assertThat(line).isEqualTo("started");
    return server;
  }

  /** The main class of the process that {@link #startServer} starts. */
  static final class ServerProcess {

    private ServerProcess() {}

    public static void main(String... arguments) throws Exception {
      EmbeddedPostgres postgres = EmbeddedPostgres.start(Path.of(arguments[0]));
      System.out.println("started");
      System.in.read();
      postgres.close();
    }
  }

  private static ProcessHandle postmaster(Path folder) {
    String pid =
        OrphanedPostgres.readLines(folder.resolve("postgres/data/postmaster.pid")).getFirst();
    return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
  }

  private static DbConfig config(EmbeddedPostgres postgres) {
    return new DbConfig(
        postgres.jdbcUrl(), postgres.user(), postgres.password(), 4, Duration.ofSeconds(60));
  }
}
