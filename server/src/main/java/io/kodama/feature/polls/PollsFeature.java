package io.kodama.feature.polls;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Votes in polls, and confirmations of messages. */
public record PollsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new PollRoutes(api.messageChanges(), api.access()));
    api.add(
        new VoterRoutes(core.stores().messages(), new VoterStore(core.database()), api.access()));
  }
}
