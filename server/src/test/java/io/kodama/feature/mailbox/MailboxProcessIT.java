package io.kodama.feature.mailbox;

import static io.kodama.feature.mailbox.MailRoom.content;
import static io.kodama.feature.mailbox.MailRoom.fileNames;
import static io.kodama.feature.mailbox.MailRoom.subjects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.mailbox.mime.EmailHeaders;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.model.UserId;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.kodama.testing.TestSettings;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests incoming email with a server process: crashes, speed budgets and real samples. */
@Tag("long")
@Requires({Program.DOVECOT, Program.POSTFIX})
class MailboxProcessIT {

  private static final String SAMPLES = "kodama.test.emails";
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  @TempDir private Path dovecotFolder;
  @TempDir private Path postfixFolder;
  @TempDir private Path serverFolder;
  private Dovecot dovecot;
  private Postfix postfix;
  private Maildir mailbox;
  private KodamaProcess server;
  private ApiUser admin;
  private MailRoom room;

  @BeforeEach
  void start() throws Exception {
    dovecot = new Dovecot(dovecotFolder);
    postfix = new Postfix(postfixFolder, dovecot);
    mailbox = dovecot.newMailbox();
    TestServers.initDataDirectory(Files.createDirectory(serverFolder.resolve("data")));
    server =
        KodamaProcess.embedded(
            serverFolder,
            ServerProgram.underTest(),
            TestSettings.with(dovecot.settings(mailbox)),
            "256m");
    server.start();
    var client = new ValidatingApiClient(URI.create("http://127.0.0.1:" + server.port()));
    JsonNode session =
        client
            .call(
                null,
                "POST",
                "/auth/register",
                Map.of("username", "aiko", "password", ApiFixture.PASSWORD))
            .json();
    admin =
        new ApiUser(
            client,
            UserId.parse(session.findPath("user_id").asText()).orElseThrow(),
            "aiko",
            session.path("access_token").asText());
    room = MailRoom.create(admin);
  }

  @AfterEach
  void stop() {
    server.close();
    postfix.close();
    dovecot.close();
  }

  private void awaitProcessed(int count) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> mailbox.processed().size() >= count);
  }

  @Test
  void shouldPostEachEmailOnceAcrossKillsAndNewUids() throws Exception {
    List<String> subjects = IntStream.range(0, 300).mapToObj(i -> "n" + i).toList();
    for (int i = 0; i < subjects.size(); i++) {
      TestEmail email = room.email("n" + i).attach("a.txt", "a").attach("b.txt", "b");
      mailbox.add(
          i % 2 == 0
              ? email.without("Message-ID")
              : email.with("Message-ID", "<reused@customer.test>"));
    }

    // Between two moves, so that some emails are committed but still in the inbox.
    for (int kill = 1; kill <= 5; kill++) {
      int posted = room.messages().size() + 25;
      await().pollInterval(Duration.ofMillis(10)).until(() -> room.messages().size() >= posted);
      server.kill();
      dovecot.setUidValidity(mailbox, kill);
      server.start();
    }

    awaitProcessed(subjects.size());
    List<JsonNode> messages = room.awaitMarker(room.addMarker(mailbox));
    assertThat(subjects(messages)).isEqualTo(subjects);
    assertThat(messages).allMatch(message -> fileNames(message).equals(List.of("a.txt", "b.txt")));
  }

  @Test
  void shouldPostWithinFiveSecondsAndReportOutageAsHealthProblem() throws Exception {
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      long start = System.nanoTime();
      postfix.send(room.email("n" + i + "x"), room.address());
      room.awaitText("n" + i + "x");
      millis.add((System.nanoTime() - start) / 1_000_000);
    }
    System.out.println("From SMTP to the room: " + summarize(millis));
    assertThat(Collections.max(millis)).isLessThan(5_000);

    dovecot.close();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> admin.get("/admin/health").body().contains("mailbox_failing"));
  }

  @Test
  void shouldDrainBacklogInSmallHeapWithoutDelayingChat() throws Exception {
    int count = 10_000;
    MailRoom chat = MailRoom.create(admin);
    dovecot.close();
    // Together they exceed the heap.
    String photo = "x".repeat(3 << 20);
    for (int i = 0; i < count; i++) {
      TestEmail email = room.email("n" + i).body("A line of an ordinary email.\n".repeat(50));
      mailbox.add(i % 100 == 0 ? email.attach("photo.bin", photo) : email);
    }
    int[] sent = {0};
    List<Long> idle = new ArrayList<>();
    await()
        .atMost(PATIENCE)
        .until(() -> idle.add(timeMessage(chat, ++sent[0])) && idle.size() == 100);

    long start = System.nanoTime();
    dovecot.start();
    List<Long> busy = new ArrayList<>();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .until(() -> busy.add(timeMessage(chat, ++sent[0])) && mailbox.processed().size() == count);

    System.out.printf(
        "Backlog: %d s. Chat before: %s. During: %s%n",
        (System.nanoTime() - start) / 1_000_000_000, summarize(idle), summarize(busy));
    assertThat(subjects(room.messages())).hasSize(count).doesNotHaveDuplicates();
    assertThat(percentile(busy, 99)).isLessThan(250);
  }

  /** Returns the milliseconds from sending a message to reading it. */
  private long timeMessage(MailRoom chat, int seq) {
    long start = System.nanoTime();
    admin.post(chat.path() + "/messages", ApiFixture.newMessage("hello"));
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(
            () ->
                !admin
                    .get(chat.path() + "/messages?after_seq=" + (seq - 1))
                    .json()
                    .path("messages")
                    .isEmpty());
    return (System.nanoTime() - start) / 1_000_000;
  }

  /** Files with the same bytes are one email, unless only Postfix's stamp identifies them. */
  @Test
  @EnabledIfSystemProperty(named = SAMPLES, matches = ".+")
  void shouldPostEverySample() throws Exception {
    List<Path> samples;
    try (Stream<Path> files = Files.list(Path.of(System.getProperty(SAMPLES)))) {
      samples = files.sorted().toList();
    }
    Set<Object> distinct = new HashSet<>();
    for (Path sample : samples) {
      byte[] email = Files.readAllBytes(sample);
      EmailHeaders headers = EmailHeaders.parse(email);
      boolean isAnonymous = headers.messageId().isEmpty() && headers.first("Received").isEmpty();
      distinct.add(isAnonymous ? sample : ByteBuffer.wrap(email));
      postfix.send(email, room.address());
    }

    awaitProcessed(samples.size());
    List<JsonNode> emails =
        room.messages().stream().filter(message -> content(message).startsWith("✉")).toList();
    System.out.printf(
        "%d samples, %d distinct, %d posted%n", samples.size(), distinct.size(), emails.size());
    assertThat(emails).hasSize(distinct.size());
    assertThat(emails).allMatch(message -> message.path("mentions").isEmpty());
  }

  private static String summarize(List<Long> millis) {
    return "median %d ms, p99 %d ms, n=%d"
        .formatted(percentile(millis, 50), percentile(millis, 99), millis.size());
  }

  private static long percentile(List<Long> values, int percent) {
    return values.stream().sorted().toList().get(values.size() * percent / 100);
  }
}
