package io.kodama.feature.models;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the languages that prompts name. A tag's variants and extensions are free text. */
public final class LanguageTags {

  private static final int MAX_LENGTH = 35;

  private LanguageTags() {}

  /** Parses the field {@code language} of a request, or throws an {@link ApiException}. */
  public static Locale require(@Nullable String tag) {
    return parse(RequestFields.required(tag, "language"))
        .orElseThrow(
            () -> ApiException.invalid("language must be a BCP 47 tag such as en or zh-Hant"));
  }

  /**
   * Parses the BCP 47 tag of a known language. Drops the region, so that readers share results,
   * except where the written language depends on it.
   */
  public static Optional<Locale> parse(String tag) {
    Locale requested;
    try {
      requested = new Locale.Builder().setLanguageTag(tag).build();
    } catch (IllformedLocaleException e) {
      return Optional.empty();
    }
    String code = requested.getLanguage();
    if (tag.length() > MAX_LENGTH || requested.getDisplayLanguage(Locale.ENGLISH).equals(code)) {
      return Optional.empty();
    }
    Locale.Builder kept = new Locale.Builder().setLanguage(code).setScript(requested.getScript());
    if (code.equals("zh") && requested.getScript().isEmpty()) {
      kept.setScript(Set.of("TW", "HK", "MO").contains(requested.getCountry()) ? "Hant" : "Hans");
    } else if (code.equals("pt")) {
      kept.setRegion(requested.getCountry());
    }
    return Optional.of(kept.build());
  }
}
