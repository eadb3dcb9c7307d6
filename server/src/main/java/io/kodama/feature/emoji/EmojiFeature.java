package io.kodama.feature.emoji;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.uploads.UploadPolicy;

/** Custom emoji. */
public record EmojiFeature(CoreServices core) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new EmojiRoutes(
            new CustomEmojiStore(core.database()),
            UploadPolicy.of(core),
            core.teamSettings(),
            api.access(),
            api.limits(),
            core.clock()));
  }
}
