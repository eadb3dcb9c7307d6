package io.kodama.feature.transcripts;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.models.ModelSettings;
import io.kodama.feature.models.ModelsFeature;
import io.kodama.platform.runtime.StartupException;

/** Transcripts of voice messages. */
@DependsOn({AttachmentsFeature.class, ModelsFeature.class})
public record TranscriptsFeature(
    CoreServices core, AttachmentsFeature attachments, ModelsFeature models) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    TranscriptStore store = new TranscriptStore(core.database());
    var transcriber =
        new Transcriber(
            store,
            models.models().results("transcripts", _ -> 1),
            core.settings().supplier(ModelSettings.GROUP));
    api.add(new TranscriptRoutes(attachments.files(), store, models.models(), transcriber));
  }
}
