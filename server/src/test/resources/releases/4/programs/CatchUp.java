package programs;

import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.Head;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.http.DraftUpdate;
import io.kodama.client.http.InboxApi;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostRange;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.ReadPositions;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A return from a holiday, written against the Java client of 0.4.0: channel previews, room
 * versions, the inbox, drafts, notification options and administration. Never edit it: it must
 * compile and run as it is.
 */
public final class CatchUp {
  private final KodamaApi backend;
  private final KodamaApi author;
  private final KodamaApi reader;
  private final String readerId;
  private final String readerToken;
  private final String room;

  private CatchUp(URI server, String apiKey) {
    backend = KodamaApi.at(server).as(apiKey);
    String authorId = backend.admin().createUser("author", "author@example.com").userId();
    readerId = backend.admin().createUser("traveler", "traveler@example.com").userId();
    var tokens = backend.admin().createTokens(List.of(authorId, readerId), Duration.ofHours(1));
    readerToken = tokens.get(1).accessToken();
    author = backend.as(tokens.get(0).accessToken());
    reader = backend.as(readerToken);
    room = author.openChannels().createUnique("holiday news").roomId();
  }

  /** Arguments: the server's URL and an API key. */
  public static void main(String[] arguments) throws Exception {
    URI server = URI.create(arguments[0]);
    CatchUp program = new CatchUp(server, arguments[1]);
    program.join();
    program.open(server);
    program.clearInbox();
    program.keepPreferences();
    program.administer();
  }

  private void join() {
    author.send(NewPost.to(room, "Welcome"));
    check(
        reader.openChannels().preview(room, 1).message().content().equals("Welcome"),
        "the preview");
    reader.join(room);
    author.send(NewPost.to(room, "Approve the budget?").withPoll(NewPoll.of("Yes", "No")));
  }

  private void open(URI server) throws Exception {
    CompletableFuture<Head> received = new CompletableFuture<>();
    KodamaListener listener =
        new KodamaListener() {
          @Override
          public void onHead(Head head) {
            received.complete(head);
          }
        };
    try (KodamaClient client =
        KodamaClient.builder(server, TokenSupplier.fixed(readerToken), "laptop")
            .head()
            .listener(listener)
            .connect()) {
      client.focus(List.of(room));
      check(received.get(1, TimeUnit.MINUTES).lastSeq() == 2, "the room's version");
    }
    check(reader.posts().open(room, PostRange.newest()).included() != null, "opening a room");
  }

  private void clearInbox() {
    var page =
        reader
            .inbox()
            .messages(List.of(new InboxApi.Range(room, 0, 1)), List.of(), 10)
            .pages()
            .getFirst();
    check(page.messages().getFirst().seq() == 2, "the inbox");
    List<ReadPositions> before =
        reader.inbox().markRead(List.of(ReadPositions.everythingUpTo(room, 2)));
    check(reader.room(room).unread() == 0, "marking as read");
    reader.inbox().markUnread(before);
    check(reader.room(room).unread() > 0, "undo");
  }

  private void keepPreferences() {
    reader.account().saveDraft(DraftUpdate.ofText(room, 0, "Thank you"));
    try {
      reader.account().saveDraft(DraftUpdate.ofText(room, 0, "From another device"));
      check(false, "the conflict of drafts");
    } catch (ProblemException e) {
      check(e.status() == 409, "the error of a conflict");
    }
    check(
        reader.account().state().drafts().drafts().getFirst().content().equals("Thank you"),
        "the draft");

    reader.account().setKeywords(List.of("budget"));
    check(
        reader.account().notificationOptions().keywords().equals(List.of("budget")),
        "the keywords");
    reader.account().setLocale("ko", ZoneId.of("Asia/Seoul"));
    check(reader.account().emailLanguage().equals("ko"), "the language");
  }

  private void administer() {
    check(backend.admin().users().deactivate(List.of(readerId)).getFirst().ok(), "the bulk action");
    check(
        backend
            .admin()
            .users()
            .search(Map.of("query", "traveler"), null)
            .users()
            .getFirst()
            .deactivated(),
        "the user search");
    check(backend.admin().usage(7).days().size() == 7, "the usage statistics");
    check(
        backend.admin().config().get().settings().stream()
            .anyMatch(setting -> setting.key().equals("mail.host")),
        "the runtime settings");
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError("behaves differently from 0.4.0: " + what);
    }
  }
}
