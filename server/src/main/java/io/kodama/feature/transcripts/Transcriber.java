package io.kodama.feature.transcripts;

import io.kodama.feature.attachments.FileStore.ReadableFile;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.models.ModelException;
import io.kodama.feature.models.ModelResults;
import io.kodama.feature.models.ModelSettings;
import io.kodama.feature.models.SpeechModel;
import io.kodama.model.Attachment;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Sends a voice message to the speech model, and stores its transcript. Thread-safe.
 *
 * @param runs lets the readers on this server wait for one model call. It holds no text, so none
 *     outlives a deleted message.
 */
record Transcriber(
    TranscriptStore store, ModelResults<Boolean> runs, Supplier<ModelSettings> settings) {

  /**
   * Starts or joins the transcription of a file, and waits briefly for it to end.
   *
   * @param isAllowed repeats the request's access check when the call leaves the queue
   */
  CompletableFuture<Boolean> run(
      SpeechModel model, UserId payer, ReadableFile found, Blob audio, BooleanSupplier isAllowed) {
    CompletableFuture<Boolean> run =
        runs.get(
            payer,
            List.of(found.room(), found.file().fileId()),
            () -> {
              ModelResults.cancelUnless(isAllowed);
              transcribe(model, found.file(), audio);
              return true;
            });
    runs.awaitBriefly(List.of(run));
    return run;
  }

  private void transcribe(SpeechModel model, Attachment file, Blob audio) {
    if (!store.isUntranscribed(file.fileId())) {
      return; // It was deleted, or transcribed by another server, while this waited in the queue.
    }
    // The model rejects the call if the settings name another endpoint by now.
    String host = settings.get().speech().map(endpoint -> endpoint.url().getHost()).orElse("");
    String text =
        model.transcribe(file.name(), file.contentType(), audio.size(), () -> open(audio));
    if (text.length() > Transcript.MAX_CHARS) {
      throw new ModelException(ModelException.Reason.TOO_LONG, "The transcript is too long.");
    }
    store.save(file.fileId(), new Transcript(text, host));
  }

  private static InputStream open(Blob audio) {
    try {
      return audio.read(0, audio.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
