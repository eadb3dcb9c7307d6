package io.kodama.feature.translations;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.postgres.StoredMessages;
import io.kodama.feature.models.LanguageTags;
import io.kodama.feature.models.ModelResults;
import io.kodama.feature.models.Models;
import io.kodama.feature.models.ModelsFeature;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Serves the translations of a room's messages. */
record TranslationRoutes(
    Models models, ModelResults<TextResult> results, StoredMessages stored, InstantSource clock)
    implements Routes {

  private static final int MAX_MESSAGES = 50;

  record TranslateRequest(@Nullable String language, @Nullable List<@Nullable Long> seqs) {}

  record TranslationList(List<TranslationView> translations) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/translations", Permission.USER_READ, this::translate)
            .notAudited(Exemption.READ_ONLY)
            .gated(ModelsFeature.GATE));
  }

  private ApiResponse translate(ApiRequest request) {
    TranslateRequest body = request.body(TranslateRequest.class);
    TargetLanguage target = new TargetLanguage(LanguageTags.require(body.language()));
    Set<Long> seqs = seqs(RequestFields.required(body.seqs(), "seqs"));
    TranslationBatch batch =
        new TranslationBatch(models, results, stored, clock, request, request.roomInPath(), target);
    return ApiResponse.ok(new TranslationList(batch.translate(seqs)));
  }

  private static Set<Long> seqs(List<@Nullable Long> requested) {
    if (requested.isEmpty() || requested.size() > MAX_MESSAGES) {
      throw ApiException.invalid("seqs must have 1 to " + MAX_MESSAGES + " items");
    }
    Set<Long> seqs = new TreeSet<>();
    for (Long seq : requested) {
      if (seq == null || seq < 1) {
        throw ApiException.invalid("seqs must contain only positive numbers");
      }
      seqs.add(seq);
    }
    return seqs;
  }
}
