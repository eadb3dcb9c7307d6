package io.kodama.feature.saved;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.Announcements;
import io.kodama.core.api.MessageList;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.model.MessageId;
import java.util.List;

/** Manages the caller's saved messages. */
public final class SavedRoutes implements Routes {

  private static final String ONE = "/saved/:message_id";

  private final SavedStore store;
  private final ChangeStore changes;
  private final Limits limits;
  private final Announcements announcements;

  public SavedRoutes(
      SavedStore store, ChangeStore changes, Limits limits, Announcements announcements) {
    this.store = store;
    this.changes = changes;
    this.limits = limits;
    this.announcements = announcements;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/saved", READ, this::list),
        Endpoint.of("PUT", ONE, WRITE, this::save),
        Endpoint.of("DELETE", ONE, WRITE, this::unsave));
  }

  private Answer list(Call call) {
    return Answer.ok(
        MessageList.of(
            store.saved(call.userId(), call.text("cursor"), call.limit(200, 50)),
            call.userId(),
            changes));
  }

  private Answer save(Call call) {
    MessageId message = message(call);
    limits.changeBy(call.userId());
    return switch (store.save(call.userId(), message)) {
      case DONE -> changed(call);
      case DELETED -> throw Problem.of(Code.DELETED, "the message was deleted");
      case NO_MESSAGE -> throw Problem.notFound("message");
    };
  }

  private Answer unsave(Call call) {
    MessageId message = message(call);
    limits.changeBy(call.userId());
    if (!store.unsave(call.userId(), message)) {
      throw Problem.notFound("message");
    }
    return changed(call);
  }

  private Answer changed(Call call) {
    announcements.stateChanged(call.userId(), Topic.SAVED, null);
    return Answer.done();
  }

  private static MessageId message(Call call) {
    return MessageId.parse(call.path().getOrDefault("message_id", ""))
        .orElseThrow(() -> Problem.notFound("message"));
  }
}
