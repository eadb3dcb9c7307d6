package io.kodama.feature.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.models.CallMonitor.Kind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import io.kodama.platform.telemetry.Meter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** The connected models and the rules for their use. Thread-safe. */
public final class Models {
  private static final Meter.Gauge QUEUED =
      new Meter.Gauge("kodama.model.queued", "Tasks that wait for a call to a model");

  private final CoreServices core;
  private final RoomAccess access;
  private final ApiRateLimits limits;
  private final RoomModelStore rooms;
  private final CallMonitor monitor;
  private final ModelQueue queue = new ModelQueue();
  private final ModelHttpClient chatHttp = new ModelHttpClient(Duration.ofMinutes(3));
  private final ModelHttpClient speechHttp = new ModelHttpClient(Duration.ofMinutes(10));
  private final Supplier<Optional<ChatModel>> chat;

  Models(CoreServices core, RoomAccess access, ApiRateLimits limits, RoomModelStore rooms) {
    this.core = core;
    this.access = access;
    this.limits = limits;
    this.rooms = rooms;
    this.monitor = new CallMonitor(core.metrics(), core.clock());
    this.chat =
        core.settings()
            .derive(
                ModelSettings.GROUP,
                settings -> settings.chat().map(endpoint -> connect(endpoint, settings.context())));
    core.metrics().register(QUEUED, queue::waiting);
    core.lifecycle().onStop("language model client", chatHttp::close);
    core.lifecycle().onStop("speech model client", speechHttp::close);
    core.lifecycle().onStop("model queue", queue::close);
  }

  /**
   * Returns the language model for a room's messages. Blocks.
   *
   * @throws ApiException 404 if the caller is not a member. 403 if no model is connected, or the
   *     caller or the room may not use it.
   */
  public ChatModel chat(ApiRequest request, RoomId room) {
    return authorize(request, room, chat.get());
  }

  /** Like {@link #chat}, for the speech model. */
  public SpeechModel speech(ApiRequest request, RoomId room) {
    ModelEndpoint endpoint = authorize(request, room, settings().speech());
    SpeechClient client = new SpeechClient(speechHttp, endpoint);
    return (fileName, contentType, size, content) ->
        call(Kind.SPEECH, endpoint, () -> client.transcribe(fileName, contentType, size, content));
  }

  /**
   * Creates a cache of results. Call it once for each kind of result.
   *
   * @param name a plural noun for error messages, such as "translations"
   * @param weight returns a result's size in characters
   */
  public <V> ModelResults<V> results(String name, ToIntFunction<V> weight) {
    return new ModelResults<>(
        name,
        weight,
        queue,
        () -> List.of(settings().chat(), settings().context(), settings().speech()),
        this::charge,
        core.clock());
  }

  ModelSettings settings() {
    return core.settings().get(ModelSettings.GROUP);
  }

  Optional<String> problem() {
    return monitor.problem(settings());
  }

  /** Returns why a user may not use the models in any room. Blocks. */
  Optional<ApiException> denial(Caller.Person user) {
    if (!user.mayRead()) {
      return Optional.of(ApiException.notAllowed("Using a model requires the read right."));
    }
    if (!core.permissions().exceptInvitations(user.grantee()).contains(TeamPermission.USE_MODEL)) {
      return Optional.of(notAllowed(TeamPermission.USE_MODEL.denial()));
    }
    return !settings().guests() && access.visibility().isGuest(user.userId())
        ? Optional.of(notAllowed("Guests cannot use the model. Contact an administrator."))
        : Optional.empty();
  }

  private <M> M authorize(ApiRequest request, RoomId room, Optional<M> model) {
    Membership member = access.requireMember(room, request.userId());
    if (model.isEmpty()) {
      throw notConnected();
    }
    core.database().versions().require(ModelsFeature.GATE);
    Optional<ApiException> denial = denial(request.requireUser());
    if (denial.isPresent()) {
      throw denial.get();
    }
    if (!rooms.isAllowed(member.room())) {
      throw notAllowed("The model is turned off in this room.");
    }
    return model.get();
  }

  private static ApiException notAllowed(String detail) {
    return ApiException.notAllowed(detail).withReason(ErrorReason.MODEL_NOT_ALLOWED);
  }

  private static ApiException notConnected() {
    return ApiException.notAllowed("No model is connected. Contact an administrator.")
        .withReason(ErrorReason.MODEL_NOT_CONNECTED);
  }

  private void charge(UserId user) {
    int limit = settings().dailyLimit();
    Decision decision = limits.tryAcquire("model:" + limit + ":" + user, Rate.perDay(limit, limit));
    if (decision instanceof Decision.Limited(Duration retryAfter)) {
      throw ApiException.rateLimited(
              "You have reached your daily limit for the model. Try again later.", retryAfter)
          .withReason(ErrorReason.MODEL_DAILY_LIMIT);
    }
  }

  private ChatModel connect(ModelEndpoint endpoint, int context) {
    ChatClient client = new ChatClient(chatHttp, endpoint, context);
    return new ChatModel() {
      @Override
      public JsonNode complete(String instructions, String input, ObjectNode schema, int limit) {
        return call(Kind.CHAT, endpoint, () -> client.complete(instructions, input, schema, limit));
      }

      @Override
      public boolean fits(String instructions, String input, int limit) {
        return client.fits(instructions, input, limit);
      }
    };
  }

  /** Queued work sends nothing to an endpoint that an administrator has since disconnected. */
  private <T> T call(Kind kind, ModelEndpoint endpoint, Supplier<T> call) {
    Optional<ModelEndpoint> connected = kind == Kind.CHAT ? settings().chat() : settings().speech();
    if (!connected.equals(Optional.of(endpoint))) {
      throw new ModelException(ModelException.Reason.UNREACHABLE, "The model was disconnected.");
    }
    return monitor.record(kind, endpoint, call);
  }
}
