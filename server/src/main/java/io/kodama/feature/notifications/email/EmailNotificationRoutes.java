package io.kodama.feature.notifications.email;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.i18n.Language;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.i18n.NoticePage;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages a user's email notification settings, and one-click unsubscribe (RFC 8058).
 *
 * @param delay empty if the server sends no email for missed messages
 */
public record EmailNotificationRoutes(
    EmailRecipients recipients, Supplier<Optional<Duration>> delay, RoomChangePublisher publisher)
    implements Routes {
  static final String UNSUBSCRIBE_PATH = "/email/unsubscribe/";

  private static final Map<String, String> PAGE_HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'",
          "Referrer-Policy",
          "no-referrer");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/notifications/email", Permission.USER_READ, this::get),
        Endpoint.of("PATCH", "/users/me/notifications/email", Permission.USER_WRITE, this::update)
            .readOnly(
                ReadOnlyFields.inUpdate("available delay_s email")
                    .changing("language_tag", EmailNotificationRoutes::changesLanguage)
                    .instead("email", "PUT /users/me/email"))
            .notAudited(Exemption.PERSONAL),
        Endpoint.unauthenticated(
            "GET", UNSUBSCRIBE_PATH + ":token", request -> page(userOfToken(request))),
        Endpoint.unauthenticated("POST", UNSUBSCRIBE_PATH + ":token", this::unsubscribe)
            .notAudited(Exemption.PERSONAL));
  }

  private static boolean changesLanguage(String field, JsonNode sent, JsonNode current) {
    return sent.hasNonNull("language") && !sent.path("language").equals(current.path("language"));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SettingsResponse(
      boolean enabled,
      boolean available,
      String language,
      String languageTag,
      @Nullable Long delayS) {}

  public record EmailSettingsRequest(
      @Nullable Boolean enabled, @Nullable String language, @Nullable String languageTag) {

    /**
     * Settings that are sent back as they were read have only the legacy tag in {@code language}.
     */
    @Nullable String requestedLanguage() {
      if (language == null) {
        return null;
      }
      boolean isSentBack =
          languageTag != null && Languages.match(languageTag).legacyTag().equals(language);
      return RequestFields.language(isSentBack ? languageTag : language);
    }
  }

  private ApiResponse get(ApiRequest request) {
    EmailRecipients.Preferences preferences = recipients.get(request.userId());
    return ApiResponse.ok(
        new SettingsResponse(
            preferences.enabled(),
            delay.get().isPresent() && preferences.address() != null,
            Languages.match(preferences.language()).legacyTag(),
            preferences.language(),
            delay.get().map(Duration::toSeconds).orElse(null)));
  }

  private ApiResponse update(ApiRequest request) {
    EmailSettingsRequest body = request.body(EmailSettingsRequest.class);
    recipients.update(request.userId(), body.enabled(), body.requestedLanguage());
    publisher.publishStateChange(request.userId(), Topic.SETTINGS, null);
    return ApiResponse.noContent();
  }

  /** The token authorizes the request. The form adds nothing, so its encoding does not matter. */
  private ApiResponse unsubscribe(ApiRequest request) {
    UserId user = userOfToken(request);
    if (recipients.get(user).enabled()) {
      recipients.update(user, false, null);
      publisher.publishStateChange(user, Topic.SETTINGS, null);
    }
    return page(user);
  }

  private UserId userOfToken(ApiRequest request) {
    return recipients
        .findByToken(request.path().getOrDefault("token", ""))
        .orElseThrow(() -> ApiException.notFound("unsubscribe link"));
  }

  private static String form(String label) {
    return """
        <form method="post">
        <button name="List-Unsubscribe" value="One-Click" style="font:inherit;padding:.6em 1.2em">%s</button></form>
        """
        .formatted(NoticePage.escape(label));
  }

  /** Returns the confirmation form, or the result. The page contains no user-supplied text. */
  private ApiResponse page(UserId user) {
    EmailRecipients.Preferences preferences = recipients.get(user);
    Language language = Languages.match(preferences.language());
    String title = language.text(TextKey.UNSUBSCRIBE_BUTTON);
    String html =
        preferences.enabled()
            ? new NoticePage(language, title, language.text(TextKey.UNSUBSCRIBE_QUESTION))
                .html(form(title))
            : new NoticePage(language, title, language.text(TextKey.UNSUBSCRIBE_DONE)).html();
    return new ApiResponse(
        200, new ApiResponse.Bytes(Buffer.buffer(html), "text/html; charset=utf-8"), PAGE_HEADERS);
  }
}
