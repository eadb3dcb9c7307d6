package io.kodama.feature.translations;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.models.Models;
import io.kodama.feature.models.ModelsFeature;

/** Translations of messages by the connected language model. */
@DependsOn(ModelsFeature.class)
public record TranslationsFeature(CoreServices core, ModelsFeature modelsFeature)
    implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    Models models = modelsFeature.models();
    api.add(
        new TranslationRoutes(
            models,
            models.results("translations", TextResult::weight),
            core.database().messages(),
            core.clock()));
  }
}
