package io.kodama.feature.threads;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Followed threads and their read positions. */
public record ThreadsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new ThreadRoutes(core.stores(), api.access(), api.limits(), api.roomChanges()));
  }
}
