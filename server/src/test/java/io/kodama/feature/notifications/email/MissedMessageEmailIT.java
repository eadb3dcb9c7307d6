package io.kodama.feature.notifications.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.notifications.keywords.KeywordScanner;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.feature.rooms.DirectMessageKind;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.i18n.Language;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import io.kodama.platform.telemetry.Metrics;
import jakarta.mail.internet.MimeMessage;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests email for missed messages against an SMTP server. */
class MissedMessageEmailIT {
  private static final Duration DELAY = Duration.ofMinutes(15);
  private static final String SETTINGS = "/users/me/notifications/email";
  private static GreenMail smtp;

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(ann, bob);
  private final RoomId direct = api.createDirectRoom(ann, bob);
  private final String address = bob.username() + "@office.example";
  private final String mention = "@" + bob.username() + " ";
  private final MailTransport transport =
      new SmtpMailTransport(
          new MailConfig(
              "127.0.0.1",
              smtp.getSmtp().getPort(),
              MailConfig.Security.NONE,
              "",
              "",
              "chat@chat.example",
              "chat.example",
              Optional.empty(),
              MailConfig.MissedMessages.TEXT,
              DELAY));
  @AutoClose private final Metrics metrics = new Metrics();
  private Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private Instant enabledSince = now;

  @BeforeAll
  static void startSmtp() {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(ApiFixture.TIMEOUT.toMillis());
    smtp = new GreenMail(setup);
    smtp.start();
  }

  @AfterAll
  static void stopSmtp() {
    smtp.stop();
  }

  @BeforeEach
  void assignAddress() {
    api.updateUser(bob, "email", address);
  }

  @AfterEach
  void unsubscribe() {
    bob.patch(SETTINGS, Map.of("enabled", false));
  }

  private String send(RoomId to, String content) {
    return send(to, content, Map.of());
  }

  private String send(RoomId to, String content, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    body.putAll(fields);

    String path = "/rooms/" + to + "/messages";
    assertThat(ann.post(path, body).status()).isEqualTo(202);
    return path + "/" + api.messages.findHeads(List.of(to)).get(to).seq();
  }

  private static Map<String, ?> quietForAnHour() {
    LocalTime now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
    return Map.of(
        "level",
        "all",
        "quiet_hours",
        Map.of(
            "from",
            now.minusHours(1).toString(),
            "to",
            now.plusHours(1).toString(),
            "time_zone",
            "UTC"));
  }

  private void run(Duration after, MailTransport through) {
    now = now.plus(after);
    new MissedMessageMailer(
            api.database,
            new MissedMessageComposer(api.users, () -> "Hanami", "https://chat.example", true),
            through,
            DELAY,
            enabledSince,
            () -> now,
            metrics)
        .start(TestJobs.manual(() -> now))
        .forEach(TestJobs::run);
  }

  /** Advances the clock, runs the mailer and returns all of Bob's email. */
  private List<MimeMessage> run(Duration after) {
    run(after, transport);
    return List.of(smtp.getReceivedMessagesForDomain(address));
  }

  private MimeMessage onlyEmail() {
    assertThat(run(Duration.ZERO)).isEmpty();
    List<MimeMessage> emails = run(DELAY);
    assertThat(emails).hasSize(1);
    return emails.getFirst();
  }

  @ParameterizedTest
  @EnumSource
  void shouldEmailEveryKindOfDirectMessage(DirectMessageKind kind) throws Exception {
    RoomId to = kind.open(ann, bob, api.createUser());
    send(to, "the door");
    send(to, mention + "please");

    assertThat(onlyEmail().getContent().toString())
        .containsOnlyOnce("the door")
        .containsOnlyOnce("please");
  }

  private void enqueue(RequestNotice notice, long seq) {
    api.database.transact(
        "notify",
        connection -> {
          new RequestNotifier(() -> Optional.of(DELAY), () -> now)
              .enqueue(
                  connection, notice, new MessagePosition(room, seq), List.of(bob.userId()), null);
          return true;
        });
  }

  @Test
  void shouldEmailARequestThatIsStillOpenEvenIfItWasRead() throws Exception {
    bob.patch(SETTINGS, Map.of("language", "ja"));
    var task = Map.of("request", Map.of("kind", "task", "assignee_ids", List.of(bob.id())));
    send(room, "still open", task);
    send(room, "only read", task);
    bob.put(send(room, "finished", task) + "/request/response", Map.of("status", "done"));
    bob.put(send(room, "confirmed", Map.of("confirm", true)) + "/confirmation", Map.of());
    bob.post("/inbox/read", Map.of("rooms", List.of(Map.of("room_id", room.toString(), "seq", 4))));
    enqueue(RequestNotice.ASSIGNED, 1);
    enqueue(RequestNotice.DUE, 1);
    enqueue(RequestNotice.SENT, 2);
    enqueue(RequestNotice.DUE, 3);
    enqueue(RequestNotice.REMINDER, 4);

    MimeMessage email = onlyEmail();

    assertThat(email.getSubject()).isEqualTo("[Hanami] タスクの期限です");
    assertThat(email.getContent().toString()).contains("still open", "/r/" + room + "/1");
  }

  @Test
  void shouldEmailAPausedSeriesOnceAndOnlyToAMember() throws Exception {
    enqueue(RequestNotice.SERIES_PAUSED, 0);
    enqueue(RequestNotice.SERIES_PAUSED, 0);

    MimeMessage email = onlyEmail();

    String title = Languages.match("en").text(TextKey.SERIES_PAUSED);
    assertThat(email.getSubject()).isEqualTo("[Hanami] " + title);
    assertThat(email.getContent().toString()).startsWith(title).containsOnlyOnce("/r/" + room);

    enqueue(RequestNotice.SERIES_PAUSED, 0);
    ann.delete("/rooms/" + room + "/members/" + bob.id());
    assertThat(run(DELAY.multipliedBy(2))).hasSize(1);
  }

  @Test
  void shouldNameMissedCall() throws Exception {
    Draft draft =
        new DraftBuilder(direct, ann.userId(), "x", ApiFixture.now()).messageType("call").build();
    MessageExtras.Call missed = new MessageExtras.Call(0, List.of(ann.userId()), true);
    api.messages.append(List.of(draft.asImported(MessageExtras.NONE.withCall(missed))));

    assertThat(onlyEmail().getContent().toString()).startsWith("Missed call from ");
  }

  @Test
  void shouldBatchUnreadMessagesOnceInUserLanguage() throws Exception {
    bob.patch(SETTINGS, Map.of("language", "ja"));
    send(room, "unrelated");
    send(room, mention + "in thread", Map.of("thread_seq", 1));
    send(room, "@all " + mention + "lunch");
    run(Duration.ZERO);
    send(direct, "see\nhttps://evil.example");
    assertThat(run(DELAY.minusSeconds(1))).isEmpty();

    MimeMessage email = run(Duration.ofSeconds(1)).getFirst();

    assertThat(email.getSubject()).isEqualTo("[Hanami] 未読メッセージ 3件");
    assertThat(email.getContent().toString())
        .contains("lunch", "https://chat.example/r/" + room + "/thread/1/2", "/r/" + direct + "/1")
        .doesNotContain("unrelated", "evil.example");
    assertThat(run(DELAY.multipliedBy(2))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"de", "pl", "ar", "zh-Hant"})
  void shouldTranslateTheEmail(String tag) throws Exception {
    Language language = Languages.match(tag);
    bob.put("/users/me/locale", Map.of("language", tag));
    send(direct, "one");
    send(direct, "two");

    MimeMessage email = onlyEmail();

    assertThat(email.getSubject())
        .isEqualTo(language.text(TextKey.MISSED_SUBJECT_COUNT, "Hanami", 2))
        .doesNotContain("unread");
    assertThat(email.getContent().toString().lines())
        .contains(language.text(TextKey.MISSED_FOOTER), "https://chat.example/r/" + direct + "/1");
  }

  @Test
  void shouldRecheckEachMessageBeforeSending() throws Exception {
    RoomId muted = api.createGroup(ann, bob);
    RoomId left = api.createGroup(ann, bob);
    List.of(room, room, direct, muted, left).forEach(to -> send(to, mention + "secret"));
    send(room, mention + "secret", Map.of("quiet", true));
    String deleted = send(room, mention + "secret");
    String edited = send(room, mention + "secret");
    send(room, "@all marker");
    run(Duration.ZERO);

    bob.post("/rooms/" + room + "/read", Map.of("seq", 1));
    bob.post("/rooms/" + room + "/mentions/read", Map.of("seqs", List.of(2)));
    bob.post("/rooms/" + direct + "/read", Map.of("seq", 1));
    bob.put("/rooms/" + muted + "/notifications", Map.of("muted_until", "2999-01-01T00:00:00Z"));
    ann.delete("/rooms/" + left + "/members/" + bob.id());
    ann.delete(deleted);
    ann.patch(edited, Map.of("content", "secret"));

    MimeMessage email = onlyEmail();
    assertThat(email.getSubject()).startsWith("[Hanami] Unread message from");
    assertThat(email.getContent().toString()).contains("marker").doesNotContain("secret");
  }

  @Test
  void shouldEmailMentionThatAnEditAdded() throws Exception {
    String message = send(room, "hello");
    bob.post("/rooms/" + room + "/read", Map.of("seq", 1));
    run(Duration.ZERO);
    ann.patch(message, Map.of("content", mention + "hello"));

    assertThat(onlyEmail().getContent().toString()).contains("hello");
  }

  @Test
  void shouldNameTheEditorWhoMentionedTheAuthorOfANote() throws Exception {
    api.updateUser(ann, "display_name", "Ann the editor");
    ApiFixture.sendMessages(bob, room, 1);
    String note = "/rooms/" + room + "/messages/1";
    bob.put(note + "/note", Map.of());
    run(Duration.ZERO);
    ApiUser cat = api.createUser();
    ann.put("/rooms/" + room + "/members/" + cat.id(), Map.of("role", "member"));

    ann.patch(note, Map.of("content", mention + "agenda", "rev", 1));
    cat.patch(note, Map.of("content", mention + "minutes", "rev", 2));

    var email = onlyEmail();
    assertThat(email.getSubject()).endsWith("Ann the editor");
    assertThat(email.getContent().toString()).contains("minutes");
  }

  @Test
  void shouldSkipBlockedAuthor() {
    send(direct, "hello");
    send(room, mention);
    run(Duration.ZERO);
    api.client.call(bob.token(), "PUT", "/blocks/" + ann.id());

    assertThat(run(DELAY)).isEmpty();
  }

  @Test
  void shouldSkipBacklogAndImportedMessages() throws Exception {
    enabledSince = Instant.parse(ann.get(send(direct, "backlog")).text("timestamp")).plusMillis(1);
    await().until(() -> Instant.now().isAfter(enabledSince));
    String clientId = ann.get(send(direct, "imported")).text("client_id");
    api.database
        .query(Sql.parse("INSERT INTO imported_messages VALUES (:room, :client_id::uuid, 2)"))
        .set("client_id", clientId)
        .set("room", direct)
        .update();
    send(direct, "marker");

    assertThat(onlyEmail().getContent().toString())
        .contains("marker")
        .doesNotContain("backlog", "imported");
  }

  @Test
  void shouldWaitForEndOfQuietHoursAndRetryAfterOutage() {
    metrics.register(MissedMessageMailer.EMAILS);
    bob.put("/users/me/notifications", quietForAnHour());
    send(direct, "hello");
    run(Duration.ZERO);
    assertThat(run(DELAY)).isEmpty();

    run(Duration.ofHours(2), _ -> new MailTransport.Outcome.RetryLater("421"));

    assertThat(run(DELAY)).hasSize(1);
    assertThat(metrics.scrape())
        .containsPattern("missed_messages_total\\{outcome=\"postponed\"} [1-9]")
        .containsPattern("missed_messages_total\\{outcome=\"sent\"} [1-9]");
  }

  @Test
  void shouldSendEmailAfterCrashDuringSmtpTransaction() {
    send(direct, "hello");
    run(Duration.ZERO);
    MailTransport crashing =
        email -> {
          if (email.to().equals(address)) {
            throw new IllegalStateException("crash");
          }
          return transport.send(email);
        };

    run(DELAY, crashing);
    assertThat(run(Duration.ZERO)).as("while the lease lasts").isEmpty();

    assertThat(run(DELAY)).hasSize(1);
    assertThat(run(DELAY)).hasSize(1);
  }

  @Test
  void shouldEndRunEarlyDuringOutageAndCatchUpAfterwards() {
    String domain = "@" + bob.username() + ".example";
    int users = MissedMessageMailer.MAX_FAILURES_PER_RUN + 2;
    for (int i = 0; i < users; i++) {
      ApiUser user = api.createUser();
      api.updateUser(user, "email", user.username() + domain);
      send(api.createDirectRoom(ann, user), "hello");
    }
    run(Duration.ZERO);
    AtomicInteger attempts = new AtomicInteger();

    run(
        DELAY,
        _ -> {
          attempts.incrementAndGet();
          return new MailTransport.Outcome.RetryLater("connect timed out");
        });

    assertThat(attempts).hasValue(MissedMessageMailer.MAX_FAILURES_PER_RUN);
    run(DELAY);
    assertThat(smtp.getReceivedMessagesForDomain(domain)).hasSize(users);
  }

  @Test
  void shouldPruneOldestAndExpiredEntries() {
    MissedMessageQueue queue = new MissedMessageQueue(api.database);
    api.database
        .query(
            Sql.parse(
                """
                INSERT INTO missed_messages (user_id, room_id, after_seq, to_seq, not_before, due_at)
                SELECT :user_id, :room_id, n - 1, n, now(), now() - interval '6 days' + n * interval '1 second'
                FROM generate_series(1, :entries) n
                """))
        .set("user_id", bob.userId())
        .set("room_id", direct)
        .set("entries", MissedMessageQueue.MAX_ENTRIES + 2)
        .update();
    MissedMessageQueue.Entry third = queue.list(bob.userId()).get(2);

    MissedMessageMailer.prune(api.database, now);
    assertThat(queue.list(bob.userId())).hasSize(MissedMessageQueue.MAX_ENTRIES).startsWith(third);

    MissedMessageMailer.prune(api.database, now.plus(Duration.ofDays(2)));
    assertThat(queue.list(bob.userId())).isEmpty();
  }

  @Test
  void shouldNotRepeatEmailThatAnotherProcessIsSending() {
    send(direct, "hello");
    run(Duration.ZERO);

    run(
        DELAY,
        email -> {
          MailTransport.Outcome outcome = transport.send(email);
          assertThat(run(Duration.ofSeconds(1))).as("another process, during the lease").hasSize(1);
          return outcome;
        });

    assertThat(run(DELAY)).hasSize(1);
  }

  @Test
  void shouldUnsubscribeByPostOnly() throws Exception {
    send(direct, "hello");
    MimeMessage email = onlyEmail();
    assertThat(email.getHeader("List-Unsubscribe-Post"))
        .containsExactly("List-Unsubscribe=One-Click");
    String path =
        email.getHeader("List-Unsubscribe")[0].replaceAll("^<https://chat.example(.*)>$", "$1");
    Map<String, String> forms =
        Map.of(
            "application/x-www-form-urlencoded",
            "List-Unsubscribe=One-Click",
            "multipart/form-data; boundary=b",
            "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n");

    try (HttpClient http = HttpClient.newHttpClient()) {
      for (var form : forms.entrySet()) {
        bob.patch(SETTINGS, Map.of("enabled", true));
        assertThat(api.client.exchange("GET", path, null, Map.of()).body())
            .contains("<form method=\"post\">");
        assertThat(api.client.exchange("POST", path + "0", null, Map.of()).status()).isEqualTo(404);
        assertThat(bob.get(SETTINGS).text("enabled")).isEqualTo("true");
        send(direct, "queued");
        run(Duration.ZERO);

        HttpRequest post =
            HttpRequest.newBuilder(api.client.base().resolve(path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", form.getKey())
                .POST(BodyPublishers.ofString(form.getValue()))
                .build();

        assertThat(http.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        assertThat(bob.get(SETTINGS).text("enabled")).isEqualTo("false");
        assertThat(run(DELAY)).hasSize(1);
      }
    }
  }

  @Test
  void shouldValidateSettings() {
    assertThat(bob.patch(SETTINGS, Map.of("language", "<b>")).status()).isEqualTo(422);
    assertThat(bob.get(SETTINGS).body())
        .isEqualTo(
            "{\"enabled\":true,\"available\":true,\"language\":\"en\",\"language_tag\":\"en\",\"delay_s\":900}");
    assertThat(ann.get(SETTINGS).text("available")).isEqualTo("false");
  }

  @Test
  void shouldEmailAKeywordAfterThePause() throws Exception {
    bob.put("/users/me/notifications/keywords", Map.of("keywords", List.of("deadline")));
    bob.put("/users/me/notifications/pause", Map.of("until", now.plusSeconds(3_600).toString()));
    send(room, "the **deadline** is in [the plan](https://example.com/plan)");
    run(Duration.ZERO); // must not pass the message before it is matched
    new KeywordScanner(api.database, _ -> {}, () -> now)
        .start(TestJobs.manual(() -> now))
        .forEach(TestJobs::run);
    run(Duration.ZERO);
    assertThat(run(DELAY)).isEmpty();

    bob.delete("/users/me/notifications/pause");
    assertThat(run(DELAY).getFirst().getContent().toString())
        .contains("> the deadline is in the plan");
  }
}
