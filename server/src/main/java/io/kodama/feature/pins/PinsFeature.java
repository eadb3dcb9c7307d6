package io.kodama.feature.pins;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Pinned messages. */
public record PinsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new PinRoutes(core.stores().changes(), api.messageChanges(), api.access()));
  }
}
