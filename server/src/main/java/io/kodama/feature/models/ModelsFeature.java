package io.kodama.feature.models;

import io.kodama.core.audit.AuditAction;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.Objects;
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
  private volatile @Nullable Models models;

  public ModelsFeature(CoreServices core) {
    this.core = core;
  }

  @Override
  public void registerRoutes(ApiContext api) {
    RoomModelStore rooms = new RoomModelStore(core.database(), core.clock());
    models = new Models(core, api.access(), api.limits(), rooms);
    api.add(
        new ModelRoutes(
            models(), rooms, api.access(), core.settings(), core.database().versions()));
  }

  /** Available after {@link #registerRoutes}, and thus in that method of a dependent feature. */
  public Models models() {
    return Objects.requireNonNull(models, "the routes of the models are not registered");
  }

  /** Returns the cause, while the calls of this process to a model fail. Calls no model. */
  public Optional<String> problem() {
    return Optional.ofNullable(models).flatMap(Models::problem);
  }

  @Override
  public List<AuditAction> auditActions() {
    return List.of(ModelAction.values());
  }
}
