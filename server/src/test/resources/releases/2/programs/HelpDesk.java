package programs;

import io.kodama.client.Change;
import io.kodama.client.KodamaClient;
import io.kodama.client.Timeline;
import io.kodama.client.TokenSupplier;
import io.kodama.client.Watch;
import io.kodama.client.file.FileChanges;
import io.kodama.client.frame.Attachment;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.EventsFrom;
import io.kodama.client.http.Invite;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewEvent;
import io.kodama.client.http.NewRoom;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.NotificationSettings;
import io.kodama.client.http.PersonChange;
import io.kodama.client.http.PostRange;
import io.kodama.client.http.PostSearch;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.RoomType;
import io.kodama.client.http.Session;
import io.kodama.client.http.User;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * A help desk written against the Java client of release 2: external ids, threads, message changes,
 * files, search, live events and administration. Never edit it: it must compile and run as it is.
 */
public final class HelpDesk {

  private final URI server;
  private final Path folder;
  private final KodamaApi backend;
  private final List<String> ids;
  private final String room;
  private final String agentToken;
  private final KodamaApi agent;
  private final KodamaApi visitor;

  private HelpDesk(URI server, String apiKey, Path folder) {
    this.server = server;
    this.folder = folder;
    backend = KodamaApi.at(server).as(apiKey);
    List<NewUser> users =
        List.of(new NewUser("agent", "Agent", "desk:1"), new NewUser("visitor", null, "desk:2"));
    ids = backend.admin().createUsers(users).stream().map(User::userId).toList();
    check(backend.admin().createUsers(users).getFirst().userId().equals(ids.getFirst()), "external user ids");
    List<NewRoom> rooms = List.of(new NewRoom(RoomType.GROUP, "Ticket 1", ids, "desk:ticket-1"));
    room = backend.admin().createRooms(rooms).getFirst();
    check(backend.admin().createRooms(rooms).getFirst().equals(room), "external room ids");
    agentToken = backend.admin().createTokens(ids, Duration.ofHours(1)).getFirst().accessToken();
    agent = KodamaApi.at(server).as(agentToken);
    visitor = backend.inNameOf(ids.get(1));
  }

  /** Arguments: the server's URL, an API key, and an empty directory. */
  public static void main(String[] arguments) throws Exception {
    HelpDesk desk = new HelpDesk(URI.create(arguments[0]), arguments[1], Path.of(arguments[2]));
    desk.chat();
    desk.useThreads();
    desk.useFiles();
    desk.administer();
  }

  private void chat() throws Exception {
    try (KodamaClient client =
        KodamaClient.builder(server, TokenSupplier.fixed(agentToken), "desk-1")
            .changes()
            .changeStore(FileChanges.open(folder.resolve("changes")))
            .connect()) {
      client.online().toCompletableFuture().join();
      try (Timeline timeline = client.timeline(room, () -> {})) {
        visitor.send(NewPost.to(room, "@agent the printer is jammed"));
        until(() -> timeline.posts().size() == 1, "the question");
        client.send(NewPost.to(room, "On my way").quoting(1)).toCompletableFuture().join();
        until(() -> timeline.posts().size() == 2, "the answer");
        client.change(Change.edit(room, 2, "On my way now")).toCompletableFuture().join();
        client.change(Change.react(room, 1, "👀")).toCompletableFuture().join();
        client.change(Change.pin(room, 1)).toCompletableFuture().join();
        until(() -> timeline.posts().getFirst().pinnedAt() != null, "the pin");
        until(() -> timeline.posts().getLast().editedAt() != null, "the edit");
        Post question = timeline.posts().getFirst();
        check(question.reactions().getFirst().count() == 1, "the reaction");
        check(question.mentions().getFirst().userId().equals(ids.getFirst()), "the mention");
        check(timeline.posts().getLast().quoteSeq() == 1, "the quote");
      }
      agent.allowEvents(room, EventsFrom.MEMBERS);
      backend.admin().sendEvents(List.of(NewEvent.of(room, "queue", "3").kept()));
      List<LiveEvent> events = new CopyOnWriteArrayList<>();
      try (Watch watch = client.watch(room, events::add)) {
        until(() -> events.stream().anyMatch(one -> one.name().equals("queue")), "the live event");
        LiveEvent event = events.stream().filter(one -> one.name().equals("queue")).findFirst().orElseThrow();
        check(event.data().equals("3") && event.keep() == Keep.LAST && event.missed() == 0, "its fields");
        check(client.sendEvent(watch.roomId(), "cursor", "{\"x\":1}"), "sending a live event");
      }
    }
  }

  private void useThreads() throws Exception {
    visitor.send(NewPost.to(room, "Second floor").inThread(1).quietly());
    check(agent.posts().read(room, PostRange.newest().inThread(1)).posts().getLast().threadSeq() == 1, "the thread");
    check(agent.posts().get(room, 1).replies().count() == 1, "the reply count");
    agent.posts().follow(room, 1);
    check(agent.posts().threads(10, null).threads().size() == 1, "followed threads");
    check(agent.mentions(10, null).messages().size() == 1, "mentions");
    check(agent.posts().pins(room).size() == 1, "pins");
    agent.save(agent.posts().get(room, 1).message().messageId());
    check(agent.saved(10, null).messages().size() == 1, "saved messages");
    agent.posts().delete(room, 2);
    check(agent.posts().changes(room, 0, null, 50).posts().stream().anyMatch(Post::isDeleted), "the deletion");
    PostSearch search = PostSearch.of("printer from:visitor").in(ZoneId.of("Asia/Tokyo")).bestFirst();
    until(() -> agent.posts().search(search).messages().size() == 1, "search");
  }

  private void useFiles() throws Exception {
    Attachment log = agent.files().send(room, "log.txt", "paper jam".getBytes(StandardCharsets.UTF_8));
    agent.send(NewPost.to(room, "The log").withFiles(List.of(log.fileId())));
    visitor.files().fetch(log.fileId(), folder.resolve("log.txt"));
    check(Files.readString(folder.resolve("log.txt")).equals("paper jam"), "the download");
    check(agent.files().list(room, 10, null).files().size() == 1, "the file list");
    check(agent.files().links(List.of(log.fileId())).getFirst().url() != null, "the signed link");
    check(agent.files().stored().filesBytes() == log.size(), "the storage figure");
  }

  private void administer() {
    Invite invite = agent.invite(List.of(room), Duration.ofHours(1), 1);
    KodamaApi anonymous = KodamaApi.at(server);
    check(anonymous.invitation(invite.code()).rooms().size() == 1, "the invitation");
    Session session = anonymous.register("trainee", "a long way from home", "Trainee", "desk-2", invite.code());
    KodamaApi trainee = anonymous.as(session.accessToken());
    trainee.account().setNotifications(new NotificationSettings("mentions", null));
    check(trainee.account().notifications().level().equals("mentions"), "notification settings");
    check(trainee.account().signIns().getFirst().current(), "sessions");
    check(!agent.events(room, null, null, 50).events().isEmpty(), "room events");
    check(backend.admin().changePerson(session.user().userId(), new PersonChange(null, null, null, true)).deactivated(), "deactivation");
    check(!backend.admin().audit(10, null).entries().isEmpty(), "the audit log");
    check(backend.admin().settings().maxFileSize() > 0, "server settings");
    agent.archiveRoom(room, true);
    try {
      agent.send(NewPost.to(room, "too late"));
      check(false, "archiving");
    } catch (ProblemException e) {
      check(e.status() / 100 == 4, "the error of an archived room");
    }
  }

  private static void until(BooleanSupplier condition, String what) throws InterruptedException {
    for (int tries = 0; !condition.getAsBoolean(); tries++) {
      check(tries < 300, what);
      Thread.sleep(200);
    }
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError("behaves differently from release 2: " + what);
    }
  }
}
