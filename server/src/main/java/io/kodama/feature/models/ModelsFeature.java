package io.kodama.feature.models;

import io.kodama.core.audit.AuditAction;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects the operator's language model and speech model, which other features use. */
public final class ModelsFeature implements Feature {
  public static final GatedFeature GATE =
      new GatedFeature(
          "models",
          Release.V0_6_0,
          "Using a language model",
          "It has no routes for translations, summaries and transcripts.");

  private final CoreServices core;
  private @Nullable Models models;

  public ModelsFeature(CoreServices core) {
    this.core = core;
  }

  /** Call it in {@link #start} or later. */
  public synchronized Models models() {
    if (models == null) {
      models = new Models(core);
    }
    return models;
  }

  /** Returns the cause, while the calls of this process to a model fail. Calls no model. */
  public Optional<String> problem() {
    return models().problem();
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new ModelRoutes(
            models(),
            new RoomModelStore(core.database(), core.clock()),
            api.access(),
            core.settings(),
            core.database().versions()));
  }

  @Override
  public List<AuditAction> auditActions() {
    return List.of(ModelAction.values());
  }
}
