package io.kodama.feature.mailbox;

import static io.kodama.feature.mailbox.MailRoom.content;
import static io.kodama.feature.mailbox.MailRoom.fileNames;
import static io.kodama.feature.mailbox.MailRoom.subjects;
import static io.kodama.feature.mailbox.TestEmail.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.core.uploads.TestClamd;
import io.kodama.feature.compliance.DownloadedArchive;
import io.kodama.model.RoomId;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests incoming email with real Postfix and Dovecot. */
@Requires({Program.DOVECOT, Program.POSTFIX})
class MailboxIT {

  @TempDir private static Path dovecotFolder;
  @TempDir private static Path postfixFolder;
  private static Dovecot dovecot;
  private static Postfix postfix;
  private static ApiFixture api;

  private Maildir mailbox;
  private MailRoom room;

  @BeforeAll
  static void start() throws Exception {
    dovecot = new Dovecot(dovecotFolder);
    postfix = new Postfix(postfixFolder, dovecot);
    api = new ApiFixture();
  }

  @AfterAll
  static void stop() {
    postfix.close();
    dovecot.close();
  }

  @BeforeEach
  void createRoom() throws IOException {
    use(dovecot.newMailbox());
  }

  /** Leaves the mailbox without a password, so that a test can fill it before it is read. */
  private void use(Maildir next) {
    mailbox = next;
    Map<String, String> settings = dovecot.settings(mailbox);
    settings.remove("mailbox.password");
    api.runtimeSettings().updateAsOperator(settings);
    room = MailRoom.create(api.createUser());
  }

  private void connect() {
    api.configure("mailbox.password", Dovecot.PASSWORD);
  }

  private List<JsonNode> read(TestEmail... emails) throws IOException {
    mailbox.add(emails);
    String marker = room.addMarker(mailbox);
    connect();
    return room.awaitMarker(marker);
  }

  @AfterEach
  void disconnect() {
    api.resetConfig();
  }

  private static JsonNode status() {
    return api.admin().get("/admin/mailbox").json();
  }

  private String assignAlias(MailRoom target, String alias) {
    assertThat(api.admin().put(target.aliasPath(), Map.of("alias", alias)).status()).isEqualTo(204);
    return alias;
  }

  @Test
  void shouldPostEmailAsBotWithoutMentionsOrPreviewsAndMoveIt() throws Exception {
    connect();
    await().until(() -> status().path("state").asText().equals("connected"));

    postfix.send(
        room.email("Invoice")
            .body("@all @" + room.owner().username() + " see https://customer.test/a")
            .attach("invoice.txt", "42"),
        room.address());

    JsonNode message = room.awaitText("Invoice").getFirst();
    assertThat(content(message))
        .contains("ann@customer.test", "Ann Lee", "https://customer.test/a");
    assertThat(message.path("mentions")).isEmpty();
    assertThat(fileNames(message)).containsExactly("invoice.txt");
    assertThat(room.owner().get("/users/" + message.path("user_id").asText()).body())
        .contains("\"bot\":true");
    RoomId roomId = RoomId.parse(message.path("room_id").asText()).orElseThrow();
    assertThat(api.messages.find(roomId, 1).orElseThrow().extras().linksRemoved()).isTrue();
    await().until(() -> mailbox.inbox().isEmpty());
    assertThat(mailbox.processed()).hasSize(1);

    TestResponse task =
        room.owner()
            .put(
                room.path() + "/messages/1/request",
                Map.of("kind", "task", "assignee_ids", List.of(room.owner().id())));
    assertThat(task.status()).as(task.body()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lmtp@example.test", Postfix.DIRECT})
  void shouldRouteByEnvelopeOncePerRoom(String address) throws Exception {
    use(dovecot.mailbox(address));
    MailRoom other = MailRoom.create(api.createUser());
    MailRoom rest = MailRoom.create(api.createUser());
    String alias = assignAlias(other, "support." + address);
    assignAlias(rest, address);

    postfix.send(
        new TestEmail("bob@customer.test", "hidden"), room.address().toUpperCase(Locale.ROOT));
    postfix.send(new TestEmail("bob@customer.test", "alias"), alias);
    postfix.send(
        room.email("both").with("Cc", alias).without("Message-ID"),
        room.address(),
        alias,
        other.address());
    postfix.send(new TestEmail("bob@customer.test", "plain"), address);
    await().until(() -> mailbox.inbox().size() == 6);
    connect();

    await().until(() -> mailbox.inbox().isEmpty() && mailbox.processed().size() == 6);
    assertThat(subjects(room.messages())).containsExactlyInAnyOrder("hidden", "both");
    assertThat(subjects(other.messages())).containsExactlyInAnyOrder("alias", "both");
    assertThat(subjects(rest.messages())).containsExactly("plain");
  }

  @Test
  void shouldLeaveOldReadOwnAndUnmatchedEmailInInbox() throws Exception {
    String alias = "help." + mailbox.address;
    for (Duration age : List.of(Duration.ofDays(400), Duration.ofMinutes(5))) {
      mailbox.add(new TestEmail(alias, "answered" + age).bytes(), "S", Instant.now().minus(age));
    }
    mailbox.add(
        new TestEmail(alias, "open").bytes(), "F", Instant.now().minus(Duration.ofDays(400)));
    mailbox.add(room.email("seen").bytes(), "S", Instant.now());

    List<JsonNode> messages =
        read(
            room.email("notification")
                .with("From", "chat@chat.example")
                .with("Auto-Submitted", "auto-generated"),
            new TestEmail("nobody@example.test", "stray"));
    assertThat(subjects(messages)).containsExactly("seen");
    await().until(() -> status().path("skipped").asInt() == 2);

    assignAlias(room, alias);
    room.awaitText("open");
    assertThat(subjects(read())).containsExactly("seen", "open");
    await().until(() -> mailbox.inbox().size() == 4);
    assertThat(mailbox.inbox()).filteredOn(name -> name.endsWith("S")).hasSize(2);
  }

  @Test
  void shouldPostEachEmailOnceAfterOutageNewUidsAndNewAddress() throws Exception {
    String alias = assignAlias(room, "help." + mailbox.address);
    TestEmail[] emails = {
      new TestEmail(alias, "reused").body("first"),
      new TestEmail(alias, "reused").body("second"),
      new TestEmail(alias, "alarm").without("Message-ID").with("Received", "by mx id 1"),
      new TestEmail(alias, "alarm").without("Message-ID").with("Received", "by mx id 2")
    };
    assertThat(read(emails)).hasSize(4).noneMatch(message -> message.has("thread_seq"));

    dovecot.close();
    await().until(() -> status().path("state").asText().equals("failing"));
    assertThat(room.owner().delete(room.path() + "/messages/1").status()).isLessThan(300);
    assertThat(room.owner().delete(room.path() + "/email-addresses/" + room.addressId()).status())
        .isEqualTo(204);
    room = MailRoom.addAddress(room.owner(), room.path());
    assignAlias(room, alias);
    mailbox.add(emails);
    dovecot.start();
    dovecot.setUidValidity(mailbox, 4711);

    assertThat(read(room.email("new"))).hasSize(5);
    await().until(() -> status().path("state").asText().equals("connected"));
  }

  @Test
  void shouldKeepConversationInOneVisibleThread() throws Exception {
    read(room.email("Order"), room.email("Other"));
    assertThat(room.owner().delete(room.path() + "/messages/1").status()).isLessThan(300);

    List<JsonNode> messages =
        read(
            room.email("a").with("References", id("Order") + " " + id("staff1")),
            room.email("b").with("In-Reply-To", id("a")),
            room.email("c").with("In-Reply-To", id("staff1")),
            room.email("RE: Re: Order").with("In-Reply-To", id("staff2")),
            room.email("away")
                .with("In-Reply-To", id("Order"))
                .with("Auto-Submitted", "auto-replied"),
            room.email("Re: Order").with("In-Reply-To", id("ad")).with("From", "bob@customer.test"),
            room.email("early").with("In-Reply-To", id("late")),
            room.email("late"));

    // The first marker is message 3.
    assertThat(messages)
        .extracting(message -> message.path("thread_seq").asInt())
        .containsExactly(0, 0, 1, 1, 1, 1, 1, 0, 0, 10);
    assertThat(messages)
        .filteredOn(message -> message.has("thread_seq"))
        .allMatch(message -> message.path("in_room").asBoolean());
    assertThat(
            subjects(
                messages.stream().filter(message -> message.path("quiet").asBoolean()).toList()))
        .containsExactly("away");
  }

  @Test
  void shouldAttachOriginalWithoutSecretAddress() throws Exception {
    String token = AddressTokens.find(room.address()).orElseThrow();

    JsonNode message =
        read(room.email("Re: Order")
                .with("In-Reply-To", id("Order"))
                .body(
                    "Is "
                        + room.address()
                        + " right?\n\nOn Monday, Bob <bob@example.test> wrote:\n"
                        + "> old text\n".repeat(30)))
            .getFirst();

    assertThat(content(message)).contains("right?").doesNotContain(token);
    assertThat(fileNames(message)).containsExactly("original.eml");
    String original = room.owner().get("/files/" + message.at("/files/0/file_id").asText()).body();
    assertThat(original)
        .contains("> old text", "+" + "0".repeat(token.length()) + "@")
        .doesNotContain(token);
  }

  @Test
  void shouldKeepDeletedEmailOnlyInHold() throws Exception {
    String token = AddressTokens.find(room.address()).orElseThrow();
    JsonNode deleted =
        read(
                room.email("deleted").body("zqxdeletedk").attach("a.txt", "zqxfilek"),
                room.email("kept").body("zqxkeptk"))
            .getFirst();
    Map<String, String> held =
        Map.of("room_id", deleted.path("room_id").asText(), "reason", "Case");
    String hold = "/admin/holds/" + api.admin().post("/admin/holds", held).text("hold_id");

    room.owner().delete(room.path() + "/messages/1");

    assertThat(DownloadedArchive.download(api.admin(), hold + "/archive").text())
        .contains("zqxdeletedk", "zqxfilek")
        .doesNotContain(token);
    assertThat(room.messages().toString())
        .contains("zqxkeptk")
        .doesNotContain("zqxdeletedk", "a.txt");
  }

  @Test
  void shouldContinueLongEmailInItsThread() throws Exception {
    TestEmail email =
        room.email("long")
            .body(
                IntStream.range(0, 4_000)
                    .mapToObj(i -> "line" + i + "end")
                    .collect(Collectors.joining("\n")));
    List<String> names = IntStream.range(0, 12).mapToObj(i -> i + ".txt").toList();
    names.forEach(name -> email.attach(name, name));

    List<JsonNode> messages = read(email, email);

    assertThat(messages.stream().flatMap(message -> fileNames(message).stream()))
        .containsExactlyElementsOf(names);
    assertThat(
            messages.stream()
                .flatMap(message -> content(message).lines())
                .filter(line -> line.endsWith("end")))
        .hasSize(4_000);
    assertThat(content(messages.getFirst())).endsWith("continues in the thread.");
    assertThat(messages.stream().skip(1))
        .allMatch(message -> message.path("thread_seq").asInt() == 1);
  }

  @Test
  void shouldReportWhatCannotBePostedAndContinue() throws Exception {
    api.configure("uploads.allowed-types", "txt");
    assertThat(
            api.admin()
                .patch("/admin/settings", Map.of("blocked_words", List.of("casino")))
                .status())
        .isEqualTo(200);

    List<JsonNode> messages =
        read(
            room.email("huge")
                .body(("x".repeat(1_000) + "\n").repeat((int) (EmailProcessor.MAX_BYTES / 1_000))),
            room.email("casino"),
            room.email("files").attach("@all.exe", "MZ").attach("notes.txt", "notes"));

    assertThat(messages).hasSize(3);
    assertThat(content(messages.get(0)))
        .contains("ann@customer.test", "huge", "too large to show (51 MiB)");
    assertThat(content(messages.get(1)))
        .startsWith("An email was not posted.")
        .doesNotContain("casino");
    assertThat(content(messages.get(2)))
        .contains("Not attached:", "all.exe", "type is not allowed");
    assertThat(messages.get(2).path("mentions")).isEmpty();
    assertThat(fileNames(messages.get(2))).containsExactly("notes.txt");
    await().until(() -> mailbox.processed().size() == 4);
  }

  @Test
  @Requires(Program.CLAMD)
  void shouldWaitForVirusScannerAndRefuseMalware(@TempDir Path folder) throws Exception {
    try (TestClamd clamd = new TestClamd(folder, true)) {
      api.configure("uploads.clamd", clamd.tcpAddress());
      clamd.stop();
      mailbox.add(
          room.email("scan").attach("bad.txt", TestClamd.MARKER).attach("good.txt", "good"));
      connect();
      await().until(() -> status().path("error").asText().contains("virus scanner is unavailable"));
      assertThat(mailbox.inbox()).hasSize(1);

      clamd.restart(TestClamd.MARKER);

      JsonNode message = room.awaitText("scan").getFirst();
      assertThat(content(message)).contains("bad.txt", "found malware");
      assertThat(fileNames(message)).containsExactly("good.txt");
    }
  }

  @Test
  void shouldKeepEmailOfArchivedRoomUntilItIsUnarchived() throws Exception {
    MailRoom archived = MailRoom.create(api.createUser());
    assertThat(archived.owner().patch(archived.path(), Map.of("archived", true)).status())
        .isEqualTo(200);

    assertThat(subjects(read(archived.email("late"), room.email("next")))).containsExactly("next");
    await().until(() -> mailbox.inbox().size() == 1);

    archived.owner().patch(archived.path(), Map.of("archived", false));
    read();
    assertThat(subjects(archived.messages())).containsExactly("late");
  }

  @ParameterizedTest
  @CsvSource({"IMAP4rev1 UIDPLUS, 1", "IMAP4rev1, 3"})
  void shouldNotExpungeOtherEmailWithoutMove(
      String capabilities, int remaining, @TempDir Path folder) throws Exception {
    try (Dovecot old = new Dovecot(folder, "imap_capability = " + capabilities + " AUTH=PLAIN")) {
      Maildir box = old.mailbox(mailbox.address);
      box.add(new TestEmail("bob@example.test", "trash").bytes(), "T", Instant.now());
      box.add(room.email("one"), room.email("two"));
      api.runtimeSettings().updateAsOperator(old.settings(box));

      await().until(() -> status().has("checked_at"));
      assertThat(subjects(room.messages())).containsExactly("one", "two");
      assertThat(box.processed()).hasSize(2);
      api.resetConfig();
      await().until(() -> Files.readString(folder.resolve("dovecot.log")).contains("Logged out"));
      assertThat(box.inbox()).hasSize(remaining).allMatch(name -> name.endsWith("T"));
    }
  }

  @Test
  void shouldPostLaterEmailWhileMovingFails() throws Exception {
    Path blocker = Files.createFile(mailbox.folder.resolve(".Kodama"));
    read(room.email("one"));
    await()
        .until(() -> status().path("error").asText().startsWith("Posted email stays in the inbox"));
    assertThat(subjects(read(room.email("two")))).containsExactly("one", "two");

    Files.delete(blocker);
    assertThat(read()).hasSize(2);
    await().until(() -> mailbox.inbox().isEmpty() && !status().has("error"));
  }

  @Test
  void shouldPostOnceWithTwoServers() throws Exception {
    ApiFixture pair = new ApiFixture();
    pair.serveWith(_ -> {});
    pair.runtimeSettings().updateAsOperator(dovecot.settings(mailbox));
    try {
      MailRoom shared = MailRoom.create(pair.createUser());
      List<String> subjects = IntStream.range(0, 50).mapToObj(i -> "n" + i).toList();
      for (int i = 0; i < subjects.size(); i++) {
        mailbox.add(
            shared.email("n" + i).with("In-Reply-To", id("n" + (i - 1))).attach("a.txt", "a"));
      }

      List<JsonNode> messages = shared.awaitMarker(shared.addMarker(mailbox));
      assertThat(subjects(messages)).isEqualTo(subjects);
      assertThat(messages)
          .allMatch(
              message ->
                  fileNames(message).size() == 1 && message.path("thread_seq").asInt(1) == 1);
      await().until(() -> mailbox.inbox().isEmpty());
    } finally {
      pair.resetConfig();
    }
  }
}
