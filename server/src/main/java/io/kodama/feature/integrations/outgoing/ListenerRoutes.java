package io.kodama.feature.integrations.outgoing;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_READ_WRITE;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.outgoing.ListenerStore.Listener;
import io.kodama.feature.integrations.outgoing.ListenerStore.Pause;
import io.kodama.feature.integrations.outgoing.ListenerStore.Untold;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Outgoing webhooks. Room admins manage them; every member can see that they exist. */
public final class ListenerRoutes implements Routes {

  private static final String ALL = "/rooms/:room_id/listeners";
  private static final String ONE = ALL + "/:listener_id";

  private final ListenerStore listeners;
  private final RoomAccess access;
  private final LongSupplier ids;
  private final InstantSource clock;

  public ListenerRoutes(
      ListenerStore listeners, RoomAccess access, LongSupplier ids, InstantSource clock) {
    this.listeners = listeners;
    this.access = access;
    this.ids = ids;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", ALL, USER_READ, this::list),
        Endpoint.of("POST", ALL, USER_READ_WRITE, this::add),
        Endpoint.of("DELETE", ONE, USER_WRITE, this::remove),
        Endpoint.of("POST", ONE + "/confirm", USER_READ_WRITE, this::confirm),
        Endpoint.of("GET", "/rooms/:room_id/integrations", USER_READ, this::integrations),
        Endpoint.of("GET", ONE + "/untold", USER_READ, this::untold),
        Endpoint.of("POST", ONE + "/untold", USER_WRITE, this::tellAgain));
  }

  public record Wanted(@Nullable String url) {}

  /**
   * @param secret the key that signs deliveries; returned only once
   * @param userId the owner
   * @param error the error of the last attempt
   * @param paused null while it is active
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ListenerView(
      String listenerId,
      String url,
      @Nullable String secret,
      UserId userId,
      Instant createdAt,
      @Nullable String error,
      long untold,
      @Nullable String paused) {

    static ListenerView of(Listener listener, @Nullable String secret) {
      return new ListenerView(
          Long.toString(listener.id()),
          listener.url(),
          secret,
          listener.madeBy(),
          listener.createdAt(),
          listener.error(),
          listener.untold(),
          pause(listener));
    }
  }

  /**
   * The details that every member may see. Omits the URL and the error, which can contain secrets.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SummaryView(String listenerId, UserId userId, Instant createdAt, @Nullable String paused) {

    static SummaryView of(Listener listener) {
      return new SummaryView(
          Long.toString(listener.id()), listener.madeBy(), listener.createdAt(), pause(listener));
    }
  }

  record Integrations(List<SummaryView> outgoingWebhooks) {}

  private static @Nullable String pause(Listener listener) {
    Pause paused = listener.paused();
    return paused == null ? null : paused.name().toLowerCase(Locale.ROOT);
  }

  record All(List<ListenerView> listeners) {}

  /**
   * @param rev the revision of a change, or 0 for a new message
   */
  record UntoldView(long seq, long rev, Instant givenUpAt, String error, boolean again) {
    static UntoldView of(Untold untold) {
      return new UntoldView(
          untold.seq(), untold.rev(), untold.givenUpAt(), untold.error(), untold.again());
    }
  }

  record AllUntold(List<UntoldView> untold) {}

  private RoomId room(Call call) {
    RoomId room = call.roomInPath();
    access.administrator(room, call.userId());
    return room;
  }

  private Answer list(Call call) {
    return Answer.ok(
        new All(
            listeners.list(room(call)).stream()
                .map(listener -> ListenerView.of(listener, null))
                .toList()));
  }

  private Answer add(Call call) {
    RoomId room = room(call);
    String url = Fields.url(Fields.required(call.body(Wanted.class).url(), "url"));
    Listener listener =
        new Listener(ids.getAsLong(), room, url, call.userId(), clock.instant(), null, 0, null);
    String secret = Programs.newSecret();
    return switch (listeners.add(listener, secret, call.actor())) {
      case DONE -> Answer.created(ListenerView.of(listener, secret));
      case NOT_ADMIN -> throw notAdmin();
      case TOO_MANY ->
          throw Problem.invalid(
              "a room has at most %d outgoing webhooks: delete one first"
                  .formatted(ListenerStore.MOST));
    };
  }

  private Answer confirm(Call call) {
    RoomId room = room(call);
    long id = call.idInPath("listener_id");
    return switch (listeners.confirm(id, room, call.userId(), call.actor(), clock.instant())) {
      case DONE -> Answer.done();
      case NOT_ADMIN -> throw notAdmin();
      case NOT_FOUND -> throw Problem.notFound("listener");
    };
  }

  private static Problem notAdmin() {
    return Problem.notAllowed("only an active room admin can own an outgoing webhook");
  }

  private Answer integrations(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    return Answer.ok(new Integrations(listeners.list(room).stream().map(SummaryView::of).toList()));
  }

  private Answer remove(Call call) {
    if (!listeners.remove(
        call.idInPath("listener_id"), room(call), call.actor(), clock.instant())) {
      throw Problem.notFound("listener");
    }
    return Answer.done();
  }

  private Answer untold(Call call) {
    return Answer.ok(
        new AllUntold(
            listeners.untold(call.idInPath("listener_id"), room(call)).stream()
                .map(UntoldView::of)
                .toList()));
  }

  private Answer tellAgain(Call call) {
    if (!listeners.tellAgain(call.idInPath("listener_id"), room(call))) {
      throw Problem.notFound("anything untold");
    }
    return Answer.done();
  }
}
