package io.kodama.feature.reactions;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Reactions to messages. */
public record ReactionsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new ReactionRoutes(core.stores(), api.messageChanges(), api.access()));
  }
}
