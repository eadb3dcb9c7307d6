package io.kodama.api;

import static io.kodama.api.Permission.READ;

import io.kodama.store.ChangeStore;
import io.kodama.store.postgres.MentionStore;
import java.util.List;

/** Where the caller is named. */
final class MentionRoutes {

  private final MentionStore store;
  private final ChangeStore changes;

  MentionRoutes(MentionStore store, ChangeStore changes) {
    this.store = store;
    this.changes = changes;
  }

  List<Endpoint> endpoints() {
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
