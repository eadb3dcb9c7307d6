package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.app.demo.DemoScript.DemoUser;
import io.kodama.app.demo.DemoScript.Line;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RoomSummary;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.AccountService;
import io.kodama.feature.signin.AccountService.RegistrationResult;
import io.kodama.feature.signin.AccountService.SignInResult;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartupException;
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
public record DemoSeeder(
    Ports ports, AccountService accounts, LongSupplier ids, InstantSource clock) {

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

  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_ROOMS = 500;
  private static final int PAGE_SIZE = 200;
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * Adds the parts of the script that are missing.
   *
   * @return the demo users, in script order
   * @throws StartupException if another user has one of their usernames, or the server rejects
   *     their messages
   */
  public List<User> seed(DemoScript script) throws StartupException {
    for (DemoUser demoUser : script.users()) {
      requireDemoAccount(demoUser);
    }
    Map<String, User> users = new LinkedHashMap<>();
    for (DemoUser demoUser : script.users()) {
      users.put(demoUser.username(), register(demoUser));
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    for (Conversation conversation : script.conversations()) {
      RoomId room = findOrCreateRoom(conversation, users);
      appendMessages(conversation, room, users, now);
      markRead(conversation, room);
    }
    return List.copyOf(users.values());
  }

  private void requireDemoAccount(DemoUser demoUser) throws StartupException {
    if (ports.users().findCredentials(demoUser.username()).isPresent()
        && trySignIn(demoUser).isEmpty()) {
      throw new StartupException(
          "the demo needs a user named %s, but here that is somebody else; use --demo with an empty data folder"
              .formatted(demoUser.username()));
    }
  }

  private Optional<User> trySignIn(DemoUser demoUser) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (accounts.login(demoUser.username(), PASSWORD, SignInOrigin.LOCAL)) {
        case SignInResult.Granted(SessionTokens grant) -> {
          return Optional.of(signOut(grant));
        }
        case SignInResult.TwoFactorRequired _ -> {
          return ports.users().findCredentials(demoUser.username()).map(Credentials::user);
        }
        case SignInResult.Rejected _ -> {
          return Optional.empty();
        }
        case SignInResult.Busy() -> StartupException.pause(POLL_INTERVAL);
      }
    }
    throw tooBusy();
  }

  private User register(DemoUser demoUser) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (accounts.register(
          demoUser.username(), demoUser.displayName(), PASSWORD, SignInOrigin.LOCAL)) {
        case RegistrationResult.Granted(SessionTokens grant, _) -> {
          return signOut(grant);
        }
        case RegistrationResult.UsernameTaken() -> {
          return ports.users().findCredentials(demoUser.username()).orElseThrow().user();
        }
        case RegistrationResult.NotAdmitted() ->
            throw new IllegalStateException("the demo needs no invitation");
        case RegistrationResult.CommonPassword() ->
            throw new IllegalStateException("the password of the demo is too common");
        case RegistrationResult.Busy() -> StartupException.pause(POLL_INTERVAL);
      }
    }
    throw tooBusy();
  }

  private User signOut(SessionTokens grant) {
    accounts.logout(grant.refreshToken());
    return grant.user();
  }

  private RoomId findOrCreateRoom(Conversation conversation, Map<String, User> users) {
    List<UserId> members = conversation.members().stream().map(name -> idOf(name, users)).toList();
    if (conversation.type() == RoomType.DIRECT) {
      return publishIfNew(
          ports
              .rooms()
              .getOrCreateDirect(
                  new RoomId(ids.getAsLong()), members.get(0), members.get(1), clock.instant()));
    }
    Optional<RoomId> existing =
        ports.rooms().listRooms(members.getFirst(), null, MAX_ROOMS).items().stream()
            .map(RoomSummary::room)
            .filter(
                room ->
                    room.type() == conversation.type()
                        && Objects.equals(room.name(), conversation.name()))
            .map(Room::roomId)
            .findFirst();
    return existing.orElseGet(
        () ->
            publishIfNew(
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

  private RoomId publishIfNew(CreateResult created) {
    return switch (created) {
      case CreateResult.New(Room room, List<UserId> members) -> {
        ports.delivery().publishChange(new RoomChange.MembersAdded(room, members));
        yield room.roomId();
      }
      case CreateResult.Existing(Room room) -> room.roomId();
      case CreateResult.UnknownUsers(List<UserId> unknown) ->
          throw new IllegalStateException("users of the demo are gone: " + unknown);
    };
  }

  private void appendMessages(
      Conversation conversation, RoomId room, Map<String, User> users, Instant now)
      throws StartupException {
    int index = 0;
    for (Line line : conversation.lines()) {
      UUID clientId =
          UUID.nameUUIDFromBytes(("demo/" + room + "/" + index++).getBytes(StandardCharsets.UTF_8));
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

  private void append(Draft draft) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (awaitReceipt(draft)) {
        case Receipt.Durable() -> {
          return;
        }
        case Receipt.Busy(Duration retryAfter) -> StartupException.pause(retryAfter);
        case Receipt.Refused refused ->
            throw new StartupException(
                "the demo's messages are refused (%s); use --demo with an empty data folder"
                    .formatted(refused.reason()));
      }
    }
    throw tooBusy();
  }

  private Receipt awaitReceipt(Draft draft) throws StartupException {
    try {
      return ports
          .ingest()
          .append(draft)
          .toCompletableFuture()
          .get(RECEIPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new StartupException(
          "the demo's messages are not taken: " + StartupException.rootMessage(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("interrupted while the demo was added", e);
    }
  }

  /**
   * Marks each user as having read up to their own last message, after waiting for the accepted
   * messages to be stored.
   */
  private void markRead(Conversation conversation, RoomId room) throws StartupException {
    long deadline = System.nanoTime() + STORE_TIMEOUT.toNanos();
    List<Message> stored =
        ports
            .messages()
            .readPage(room, new PageRange.After(0), PAGE_SIZE, RoomHead.START)
            .messages();
    while (stored.size() < conversation.lines().size() && System.nanoTime() < deadline) {
      StartupException.pause(POLL_INTERVAL);
      stored =
          ports
              .messages()
              .readPage(room, new PageRange.After(0), PAGE_SIZE, RoomHead.START)
              .messages();
    }
    Map<UserId, Long> last = new HashMap<>();
    stored.forEach(message -> last.put(message.userId(), message.seq()));
    List<ReadMarker> marks = new ArrayList<>();
    last.forEach((user, seq) -> marks.add(new ReadMarker(room, user, seq)));
    ports.rooms().advanceReadMarkers(marks);
  }

  private static UserId idOf(String username, Map<String, User> users) {
    return Objects.requireNonNull(users.get(username)).userId();
  }

  private static StartupException tooBusy() {
    return new StartupException(
        "the server is too busy to add the demo; start it again with --demo");
  }
}
