package io.kodama.feature.emoji;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/** Custom emoji. */
public record EmojiFeature(CoreServices core) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new EmojiRoutes(
            new CustomEmojiStore(core.database()),
            core.teamSettings(),
            api.access(),
            api.limits(),
            core.clock()));
  }
}
