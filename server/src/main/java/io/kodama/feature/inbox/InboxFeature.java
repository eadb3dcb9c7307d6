package io.kodama.feature.inbox;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.room.BulkReadStore;

/** The bulk operations behind the inbox. They store no data of their own. */
public record InboxFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new InboxMessageRoutes(core.stores()));
    api.add(
        new BulkReadRoutes(new BulkReadStore(core.database()), api.limits(), api.roomChanges()));
  }
}
