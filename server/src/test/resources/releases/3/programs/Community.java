package programs;

import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.StreamReader;
import io.kodama.client.StreamWriter;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.CallSignal;
import io.kodama.client.frame.CallSummary;
import io.kodama.client.frame.EphemeralMessage;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Poll;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.RoomCall;
import io.kodama.client.http.Group;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewInvite;
import io.kodama.client.http.NewRoom;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.PostsFrom;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.ReaderState;
import io.kodama.client.http.ReportState;
import io.kodama.client.http.RoomType;
import io.kodama.client.http.Sidebar;
import io.kodama.client.http.User;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A community written against the Java client of 0.3.0: polls, forwards, groups, scheduled messages,
 * sidebars, streams, calls, guests and moderation. Never edit it: it must compile and run as it is.
 */
public final class Community {

  private final URI server;
  private final KodamaApi backend;
  private final KodamaApi bot;
  private final List<String> ids;
  private final String memberId;
  private final String room;
  private final String hostToken;
  private final String memberToken;
  private final KodamaApi host;
  private final KodamaApi member;
  private final List<Object> events = new CopyOnWriteArrayList<>();

  private Community(URI server, String apiKey) throws Exception {
    this.server = server;
    backend = KodamaApi.at(server).as(apiKey);
    bot = backend.as(createBot(server, apiKey));
    List<NewUser> users = List.of(new NewUser("host", "Host", null), new NewUser("neighbor", null, null));
    ids = backend.admin().createNewUsers(users).stream().map(User::userId).toList();
    memberId = ids.get(1);
    List<String> members = List.of(ids.getFirst(), memberId, bot.me().userId());
    room = backend.admin().createRooms(List.of(new NewRoom(RoomType.CHANNEL, "Garden", members, null))).getFirst();
    var tokens = backend.admin().createTokens(ids, Duration.ofHours(1));
    hostToken = tokens.get(0).accessToken();
    memberToken = tokens.get(1).accessToken();
    host = backend.as(hostToken);
    member = backend.as(memberToken);
  }

  /** Arguments: the server's URL and an API key. */
  public static void main(String[] arguments) throws Exception {
    Community community = new Community(URI.create(arguments[0]), arguments[1]);
    community.decide();
    community.plan();
    community.meet();
    community.inviteGuests();
    community.moderate();
  }

  /** Returns the token of a new bot. The client has no method for this request. */
  private static String createBot(URI server, String apiKey) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(server.resolve("/api/v1/admin/bots"))
            .header("Authorization", "Bearer " + apiKey)
            .POST(HttpRequest.BodyPublishers.ofString("{\"username\":\"gardener\",\"display_name\":\"Gardener\"}"))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body().replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1");
    }
  }

  private void decide() {
    host.send(NewPost.to(room, "What do we plant?").withPoll(NewPoll.of("Roses", "Beans")));
    member.posts().vote(room, 1, List.of(1));
    host.posts().closePoll(room, 1);
    Poll poll = member.posts().get(room, 1).poll();
    check(poll.closed() && poll.options().get(1).userIds().equals(List.of(memberId)), "the poll");

    Group group = backend.admin().groups().create("diggers", "Diggers", List.of());
    backend.admin().groups().addMember(group.groupId(), memberId);
    check(member.groups().mine().getFirst().handle().equals("diggers"), "the group");
    host.send(NewPost.to(room, "@diggers bring gloves").requestingConfirmation());
    member.posts().confirm(room, 2);
    Post request = host.posts().get(room, 2);
    check(request.confirmations().count() == 1, "the confirmation");
    check(group.groupId().equals(request.groupMentions().getFirst().groupId()), "the group mention");
    check(host.posts().readers(room, 2, ReaderState.CONFIRMED, null).count() == 1, "the readers");

    member.send(NewPost.to(room, "Remember").forwarding(room, 2));
    check(host.posts().get(room, 3).forwarded().content().endsWith("bring gloves"), "the forward");
    check(host.account().delivery(room, 3).seq() == 3, "the delivery report");
    check(host.users(ids).size() == 2, "users by ID");
  }

  private void plan() {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    String scheduled = host.scheduled().create(NewPost.to(room, "Water the beans"), tomorrow).scheduledId();
    check(host.scheduled().list(null).scheduled().size() == 1, "the scheduled message");
    host.scheduled().cancel(scheduled);
    host.scheduled().setReminder(host.posts().get(room, 1).message().messageId(), tomorrow);
    check(host.scheduled().saved(null).messages().getFirst().remindAt() != null, "the reminder");
    host.roomSettings().setTopic(room, "Saturdays");
    check(member.roomSettings().topic(room).equals("Saturdays"), "the topic");
    member.account().changeEmailNotifications(false, "ja");
    check(!member.account().emailNotifications().enabled(), "email notifications");
  }

  private void meet() throws InterruptedException {
    KodamaListener listener =
        new KodamaListener() {
          @Override public void onPost(Post post) { events.add(post); }
          @Override public void onSidebar(long rev) { events.add(rev); }
          @Override public void onEphemeral(EphemeralMessage message) { events.add(message); }
          @Override public void onCall(RoomCall call) { events.add(call); }
          @Override public void onSignal(CallSignal signal) { events.add(signal); }
        };
    try (KodamaClient caller = KodamaClient.builder(server, TokenSupplier.fixed(hostToken), "shed").calls().connect();
        KodamaClient callee =
            KodamaClient.builder(server, TokenSupplier.fixed(memberToken), "porch")
                .changes().calls().ephemeral().sidebar().focus().listener(listener).connect()) {
      String from = caller.online().toCompletableFuture().join().sessionId();
      String to = callee.online().toCompletableFuture().join().sessionId();
      callee.focus(List.of(room));
      Sidebar.Section section = new Sidebar.Section("Hobbies", List.of(room), false);
      long rev = member.account().setSidebar(new Sidebar(0, List.of(section), List.of())).rev();
      receive(event -> event.equals(rev), "the sidebar");
      askBot(callee);

      String call = host.calls().startOrJoin(room, from).callId();
      receive(event -> event instanceof RoomCall started && started.callId().equals(call), "the call");
      check(member.calls().join(room, to, call).participants().size() == 2, "the participants");
      until(() -> caller.calls().current().values().stream().anyMatch(one -> one.participants().size() == 2), "the current calls");
      check(caller.calls().signal(call, to, "{\"offer\":1}"), "sending a signal");
      receive(new CallSignal(call, from, "{\"offer\":1}")::equals, "the signal");
      member.calls().leave(room, to);
      host.calls().leave(room, from);
      receive(
          event -> event instanceof Post post
              && post.call() instanceof CallSummary(long seconds, List<String> users, boolean missed)
              && users.equals(ids) && !missed,
          "the call summary");
    }
  }

  private void askBot(KodamaClient client) throws InterruptedException {
    bot.bots().setStatus(room, "is thinking", null);
    bot.bots().sendEphemeral(room, memberId, "One moment", null, List.of());
    receive(event -> event instanceof EphemeralMessage message && message.content().equals("One moment"), "the ephemeral message");
    StreamWriter answer = StreamWriter.start(bot, NewPost.to(room, ""));
    check(answer.post().streaming(), "the placeholder");
    try (StreamReader reader = client.readStream(room, answer.post().seq(), state -> {})) {
      answer.append("Sow in");
      until(() -> reader.state().text().equals("Sow in"), "the first piece");
      answer.append(" May");
      check(answer.finish().message().content().equals("Sow in May"), "the answer");
      until(() -> !reader.state().streaming(), "the end of the stream");
    }
  }

  private void inviteGuests() {
    String code = host.invite(NewInvite.to(List.of(room)).limitedTo(1).forGuests(Duration.ofDays(1))).code();
    check(KodamaApi.at(server).guests().invitationTerms(code).guest(), "the guest invitation");
    String guest = backend.admin().guests().create(List.of(new NewUser("passer-by", null, null)), null).getFirst().userId();
    check(host.guests().filter(List.of(guest, memberId)).equals(Set.of(guest)), "the guest");
    check(backend.admin().ldap().status().configured(), "the LDAP status");
  }

  private void moderate() {
    String report = host.moderation().report(room, 3, "Repeated");
    check(backend.admin().reports().setState(report, ReportState.CLOSED).state() == ReportState.CLOSED, "the report");
    host.moderation().setSlowMode(room, Duration.ofSeconds(30));
    check(member.moderation().slowMode(room).toSeconds() == 30, "slow mode");
    host.roomSettings().setPostsFrom(room, PostsFrom.ADMINS);
    try {
      member.send(NewPost.to(room, "May I?"));
      check(false, "the announcement room");
    } catch (ProblemException e) {
      check(e.status() == 403, "the error of an announcement room");
    }
    host.moderation().block(memberId);
    check(host.moderation().blockedUsers().size() == 1, "the block");
    host.moderation().ban(room, memberId, null);
    check(host.moderation().bans(room).getFirst().userId().equals(memberId), "the ban");
  }

  private void receive(Predicate<Object> expected, String what) throws InterruptedException {
    until(() -> events.stream().anyMatch(expected), what);
  }

  private static void until(BooleanSupplier condition, String what) throws InterruptedException {
    for (int tries = 0; !condition.getAsBoolean(); tries++) {
      check(tries < 3000, what);
      Thread.sleep(20);
    }
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError("behaves differently from 0.3.0: " + what);
    }
  }
}
