package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.postgres.MentionStore;
import java.util.List;

/** Lists the messages that mention the caller. */
public final class MentionRoutes implements Routes {

  private final MentionStore store;
  private final ChangeStore changes;

  public MentionRoutes(MentionStore store, ChangeStore changes) {
    this.store = store;
    this.changes = changes;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/mentions", READ, this::list));
  }

  private Answer list(Call call) {
    return Answer.ok(
        MessageList.of(
            store.mentions(call.userId(), call.text("cursor"), call.limit(200, 50)),
            call.userId(),
            changes));
  }
}
