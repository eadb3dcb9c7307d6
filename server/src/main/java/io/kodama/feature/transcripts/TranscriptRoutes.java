package io.kodama.feature.transcripts;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.FileStore.ReadableFile;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.models.ModelException;
import io.kodama.feature.models.Models;
import io.kodama.feature.models.ModelsFeature;
import io.kodama.feature.models.SpeechModel;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.platform.blob.Blob;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes and returns transcripts, for the users who may download the file. */
record TranscriptRoutes(
    AttachmentServices files, TranscriptStore store, Models models, Transcriber transcriber)
    implements Routes {

  /** The limit of OpenAI's API. The web app's longest recording has 11 MB. */
  static final long MAX_BYTES = 25_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(TranscriptRoutes.class);

  private static final String PATH = "/files/:file_id/transcript";

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record TranscriptView(String status, @Nullable String text, @Nullable String host) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, Permission.READ, this::get),
        Endpoint.of("POST", PATH, Permission.USER_READ, this::transcribe)
            .notAudited(Exemption.CONVERSATION)
            .gated(ModelsFeature.GATE));
  }

  private ApiResponse get(ApiRequest request) {
    ReadableFile found = requireSentFile(request);
    if (!found.hasTranscript()) {
      throw ApiException.notFound("transcript");
    }
    if (!found.isClean() && storage().scanner().policy().isScanning()) {
      requireCleanContent(request, found);
    }
    Transcript transcript = store.find(found.file()).orElseThrow(TranscriptRoutes::fileNotFound);
    return ApiResponse.ok(new TranscriptView("done", transcript.text(), transcript.host()));
  }

  private ApiResponse transcribe(ApiRequest request) {
    ReadableFile found = requireSentFile(request);
    if (found.hasTranscript()) {
      return get(request);
    }
    Attachment file = found.file();
    if (!file.isVoiceMessage()) {
      throw ApiException.invalid("Only a voice message can be transcribed.");
    }
    SpeechModel model = models.speech(request, found.room());
    if (file.size() > MAX_BYTES) {
      throw ApiException.of(
          ApiException.Code.TOO_LARGE,
          "A voice message can be transcribed only up to " + MAX_BYTES + " bytes.");
    }
    Blob audio = requireCleanContent(request, found);
    var run =
        transcriber.run(model, request.userId(), found, audio, () -> isAllowed(request, found));
    if (!run.isDone() || run.isCancelled()) {
      return ApiResponse.ok(new TranscriptView("pending", null, null));
    }
    if (!run.isCompletedExceptionally()) {
      return get(request); // The caller may have lost access while waiting.
    }
    throw switch (run.exceptionNow()) {
      case ModelException e -> e.toApiException();
      case RuntimeException e -> e;
      case Throwable e -> new IllegalStateException("Failed to transcribe " + file.fileId(), e);
    };
  }

  private boolean isAllowed(ApiRequest request, ReadableFile found) {
    var _ = models.speech(request, found.room());
    return true;
  }

  private ReadableFile requireSentFile(ApiRequest request) {
    return files
        .store()
        .findReadable(
            List.of(new FileId(request.idInPath("file_id"))),
            request.userId(),
            request.queryFlag("preview"))
        .stream()
        .filter(ReadableFile::isSent)
        .findFirst()
        .orElseThrow(TranscriptRoutes::fileNotFound);
  }

  /** Applies the virus scan of a download. */
  private Blob requireCleanContent(ApiRequest request, ReadableFile found) {
    try {
      Blob content =
          storage().blobs().find(found.file().fileId()).orElseThrow(TranscriptRoutes::fileNotFound);
      if (!found.isClean()) {
        storage()
            .scanner()
            .scan(found.file().fileId(), content, AuditScope.currentActorOr(request.userId()));
      }
      return content;
    } catch (FileRejectedException e) {
      throw e.toDownloadError();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("Failed to read a voice message");
      throw ApiException.filesUnavailable();
    }
  }

  private static ApiException fileNotFound() {
    return ApiException.notFound("file");
  }

  private AttachmentServices.Storage storage() {
    return files.storage().orElseThrow(TranscriptRoutes::fileNotFound);
  }
}
