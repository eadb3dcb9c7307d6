package io.kodama.feature.mentions;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** The list of a user's mentions. */
public record MentionsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new MentionRoutes(new MentionStore(core.database()), core.stores().changes()));
  }
}
