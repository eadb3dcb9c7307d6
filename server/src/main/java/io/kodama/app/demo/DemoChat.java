package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.app.demo.DemoScript.Line;
import io.kodama.app.demo.DemoScript.Person;
import io.kodama.core.auth.Origin;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Created;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.RoomStore.ReadMark;
import io.kodama.core.store.RoomStore.RoomSummary;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.Accounts;
import io.kodama.feature.signin.Accounts.SignIn;
import io.kodama.feature.signin.Accounts.SignUp;
import io.kodama.feature.signin.session.Grant;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Seeds an installation with demo users and messages. It uses the normal code paths: accounts are
 * registered and messages are appended to the ingest log. It is idempotent, because existing
 * accounts and rooms are reused and client ids are derived from each message's position in the
 * script. Blocking.
 *
 * <p>As on any empty server, the first demo user becomes the administrator if no user has
 * registered before. That never happens on a server in use, because the password is public.
 */
public final class DemoChat {

  /** The password of all demo users. */
  public static final String PASSWORD = "kodama-demo";

  /**
   * The seeder's dependencies.
   *
   * @param ingest receives the messages directly, because they have past timestamps
   */
  public record Ports(
      UserStore users,
      RoomStore rooms,
      MessageStore messages,
      Delivery delivery,
      IngestLog ingest) {}

  private static final int ATTEMPTS = 10;
  private static final int MAX_ROOMS = 500;
  private static final int PAGE = 200;
  private static final Duration RECEIPT_WAIT = Duration.ofSeconds(15);
  private static final Duration STORED_WAIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(20);

  private final Ports ports;
  private final Accounts accounts;
  private final LongSupplier ids;
  private final InstantSource clock;

  public DemoChat(Ports ports, Accounts accounts, LongSupplier ids, InstantSource clock) {
    this.ports = ports;
    this.accounts = accounts;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Adds the parts of the script that are missing.
   *
   * @return the demo users, in script order
   * @throws StartFailure if another user has one of their usernames, or the server rejects their
   *     messages
   */
  public List<User> add(DemoScript script) throws StartFailure {
    for (Person person : script.people()) {
      requireOurs(person);
    }
    Map<String, User> users = new LinkedHashMap<>();
    for (Person person : script.people()) {
      users.put(person.username(), register(person));
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    for (Conversation conversation : script.conversations()) {
      RoomId room = room(conversation, users);
      say(conversation, room, users, now);
      read(conversation, room);
    }
    return List.copyOf(users.values());
  }

  private void requireOurs(Person person) throws StartFailure {
    if (ports.users().credentials(person.username()).isPresent() && signedIn(person).isEmpty()) {
      throw new StartFailure(
          "the demo needs a user named %s, but here that is somebody else; use --demo with an empty data folder"
              .formatted(person.username()));
    }
  }

  private Optional<User> signedIn(Person person) throws StartFailure {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      switch (accounts.login(person.username(), PASSWORD, Origin.HERE)) {
        case SignIn.Granted(Grant grant) -> {
          return Optional.of(signedOut(grant));
        }
        case SignIn.SecondStep _ -> {
          return ports.users().credentials(person.username()).map(Credentials::user);
        }
        case SignIn.Refused _ -> {
          return Optional.empty();
        }
        case SignIn.Busy() -> StartFailure.pause(POLL);
      }
    }
    throw tooBusy();
  }

  private User register(Person person) throws StartFailure {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      switch (accounts.register(person.username(), person.displayName(), PASSWORD, Origin.HERE)) {
        case SignUp.Granted(Grant grant, _) -> {
          return signedOut(grant);
        }
        case SignUp.NameTaken() -> {
          return ports.users().credentials(person.username()).orElseThrow().user();
        }
        case SignUp.NotAdmitted() ->
            throw new IllegalStateException("the demo needs no invitation");
        case SignUp.CommonPassword() ->
            throw new IllegalStateException("the password of the demo is too common");
        case SignUp.Busy() -> StartFailure.pause(POLL);
      }
    }
    throw tooBusy();
  }

  private User signedOut(Grant grant) {
    accounts.logout(grant.refreshToken());
    return grant.user();
  }

  private RoomId room(Conversation conversation, Map<String, User> users) {
    List<UserId> members = conversation.members().stream().map(name -> idOf(name, users)).toList();
    if (conversation.type() == RoomType.DIRECT) {
      return created(
          ports
              .rooms()
              .direct(
                  new RoomId(ids.getAsLong()), members.get(0), members.get(1), clock.instant()));
    }
    Optional<RoomId> existing =
        ports.rooms().roomsOf(members.getFirst(), null, MAX_ROOMS).items().stream()
            .map(RoomSummary::room)
            .filter(
                room ->
                    room.type() == conversation.type()
                        && Objects.equals(room.name(), conversation.name()))
            .map(Room::roomId)
            .findFirst();
    return existing.orElseGet(
        () ->
            created(
                ports
                    .rooms()
                    .create(
                        new NewRoom(
                            new RoomId(ids.getAsLong()),
                            conversation.type(),
                            conversation.name(),
                            members.getFirst(),
                            members,
                            clock.instant()))));
  }

  private RoomId created(Created created) {
    return switch (created) {
      case Created.New(Room room, List<UserId> members) -> {
        ports.delivery().changed(new RoomChange.MembersAdded(room, members));
        yield room.roomId();
      }
      case Created.Existing(Room room) -> room.roomId();
      case Created.UnknownUsers(List<UserId> unknown) ->
          throw new IllegalStateException("users of the demo are gone: " + unknown);
    };
  }

  private void say(Conversation conversation, RoomId room, Map<String, User> users, Instant now)
      throws StartFailure {
    int place = 0;
    for (Line line : conversation.lines()) {
      UUID clientId =
          UUID.nameUUIDFromBytes(("demo/" + room + "/" + place++).getBytes(StandardCharsets.UTF_8));
      append(
          new Draft(
              room,
              idOf(line.username(), users),
              clientId,
              MessageText.DEFAULT_TYPE,
              line.text(),
              now.minus(Duration.ofMinutes(line.minutesAgo())),
              null));
    }
  }

  private void append(Draft draft) throws StartFailure {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      switch (receipt(draft)) {
        case Receipt.Durable() -> {
          return;
        }
        case Receipt.Busy(Duration retryAfter) -> StartFailure.pause(retryAfter);
        case Receipt.Refused refused ->
            throw new StartFailure(
                "the demo's messages are refused (%s); use --demo with an empty data folder"
                    .formatted(refused.reason()));
      }
    }
    throw tooBusy();
  }

  private Receipt receipt(Draft draft) throws StartFailure {
    try {
      return ports
          .ingest()
          .append(draft)
          .toCompletableFuture()
          .get(RECEIPT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new StartFailure("the demo's messages are not taken: " + StartFailure.root(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartFailure("interrupted while the demo was added", e);
    }
  }

  /**
   * Marks each user as having read up to their own last message, after waiting for the accepted
   * messages to be stored.
   */
  private void read(Conversation conversation, RoomId room) throws StartFailure {
    long deadline = System.nanoTime() + STORED_WAIT.toNanos();
    List<Message> said =
        ports.messages().page(room, new PageRange.After(0), PAGE, RoomHead.START).messages();
    while (said.size() < conversation.lines().size() && System.nanoTime() < deadline) {
      StartFailure.pause(POLL);
      said = ports.messages().page(room, new PageRange.After(0), PAGE, RoomHead.START).messages();
    }
    Map<UserId, Long> last = new HashMap<>();
    said.forEach(message -> last.put(message.userId(), message.seq()));
    List<ReadMark> marks = new ArrayList<>();
    last.forEach((user, seq) -> marks.add(new ReadMark(room, user, seq)));
    ports.rooms().advanceReads(marks);
  }

  private static UserId idOf(String username, Map<String, User> users) {
    return Objects.requireNonNull(users.get(username)).userId();
  }

  private static StartFailure tooBusy() {
    return new StartFailure("the server is too busy to add the demo; start it again with --demo");
  }
}
