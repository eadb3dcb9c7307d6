package io.kodama.feature.readreceipts;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Read markers, and the readers of a message. */
public record ReadReceiptsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new ReadStateRoutes(core.stores(), api.access(), api.roomChanges()));
    api.add(
        new ReaderRoutes(
            new ReaderStore(core.database()),
            core.stores().messages(),
            core.stores().profiles(),
            api.access()));
  }
}
