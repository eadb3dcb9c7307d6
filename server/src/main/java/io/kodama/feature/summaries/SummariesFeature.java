package io.kodama.feature.summaries;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.models.ModelsFeature;

/** Summaries of threads and unread messages. */
@DependsOn(ModelsFeature.class)
public record SummariesFeature(CoreServices core, ModelsFeature models) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new SummaryRoutes(
            new ConversationReader(core.stores().messages(), core.stores().visibility()),
            api.access(),
            models.models(),
            models.models().results("summaries", Answer::weight)));
  }
}
