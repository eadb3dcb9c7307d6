package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.SettingsUpdate;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.BlockedWords;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.user.MeetingUrlTemplate;
import io.kodama.core.user.TeamSettingsStore;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets administrators read and change the server-wide settings. */
public record ServerSettingsRoutes(
    TeamSettingsService teamSettings,
    RuntimeSettings runtimeSettings,
    TeamSettingsStore store,
    SendingRules rules,
    InstantSource clock,
    BooleanSupplier emailEnabled,
    boolean linkPreviewsFixed)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/settings", ADMIN_READ, this::get),
        Endpoint.of("PATCH", "/admin/settings", ADMIN_MANAGE, this::update)
            .readOnly("fixed")
            .audited(Action.SETTINGS_CHANGED));
  }

  /**
   * @param fixed the fields that are set by configuration files or the environment
   */
  record SettingsView(
      String name,
      String registration,
      String invites,
      String emoji,
      long editWindowS,
      long maxFileSize,
      int retentionDays,
      String roomRetention,
      List<String> emailDomains,
      long fileQuota,
      long fileQuotaPerPerson,
      boolean offlineStorage,
      List<String> blockedWords,
      boolean linkPreviews,
      int auditRetentionDays,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String meetingUrlTemplate,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fixed) {

    static SettingsView of(
        TeamConfig config,
        List<String> fixed,
        List<String> blockedWords,
        boolean linkPreviews,
        int auditRetentionDays,
        String meetingUrlTemplate) {
      return new SettingsView(
          config.name(),
          ApiJson.wireName(config.registration()),
          ApiJson.wireName(config.invites()),
          ApiJson.wireName(config.emoji()),
          config.editWindow().toSeconds(),
          config.maxFileSize(),
          config.retentionDays(),
          ApiJson.wireName(config.roomRetention()),
          config.emailDomains(),
          config.fileQuota(),
          config.fileQuotaPerPerson(),
          config.offlineStorage(),
          blockedWords,
          linkPreviews,
          auditRetentionDays,
          meetingUrlTemplate,
          fixed);
    }
  }

  /** Separate from the other settings, which many requests read, because the list is long. */
  public record BlockedWordsUpdate(@Nullable List<@Nullable String> blockedWords) {
    @Nullable List<String> validated() {
      try {
        return blockedWords == null ? null : BlockedWords.validate(blockedWords);
      } catch (IllegalArgumentException e) {
        throw ApiException.invalid("blocked_words is invalid. " + e.getMessage());
      }
    }
  }

  public record LinkPreviewsUpdate(@Nullable Boolean linkPreviews) {}

  public record MeetingsUpdate(@Nullable String meetingUrlTemplate) {}

  /** The audit log's part of a settings update. */
  public record AuditUpdate(@Nullable Long auditRetentionDays) {}

  private List<String> fixedFields() {
    List<String> fixed = new ArrayList<>(SettingsUpdate.fieldNames(teamSettings.fixed()));
    if (linkPreviewsFixed) {
      fixed.add("link_previews");
    }
    return fixed;
  }

  private ApiResponse get(ApiRequest request) {
    return ApiResponse.ok(
        SettingsView.of(
            teamSettings.current(),
            fixedFields(),
            rules.store().findBlockedWords(),
            store.linkPreviewsEnabled(),
            store.auditRetentionDays(),
            teamSettings.meetingUrlTemplate().map(MeetingUrlTemplate::text).orElse("")));
  }

  private ApiResponse update(ApiRequest request) {
    TeamOverrides choices = request.body(SettingsUpdate.class).choices();

    if (!emailEnabled.getAsBoolean()
        && choices.emailDomains().filter(domains -> !domains.isEmpty()).isPresent()) {
      throw ApiException.invalid(
          "email_domains requires an SMTP server (mail.host), because addresses are verified by"
              + " email");
    }
    List<String> words = request.body(BlockedWordsUpdate.class).validated();
    Boolean linkPreviews = request.body(LinkPreviewsUpdate.class).linkPreviews();
    String template = request.body(MeetingsUpdate.class).meetingUrlTemplate();
    Long auditDays = request.body(AuditUpdate.class).auditRetentionDays();
    if (auditDays != null && (auditDays < 0 || auditDays > TeamConfig.MAX_RETENTION_DAYS)) {
      throw ApiException.invalid(
          "audit_retention_days must be between 0 and " + TeamConfig.MAX_RETENTION_DAYS);
    }

    Optional<MeetingUrlTemplate> meetings =
        template == null ? Optional.empty() : parseTemplate(template);
    requireUnchangedIfFixed(request);
    choices.invites().ifPresent(invites -> alignPermissions(invites, request));
    if (template != null) {
      store.setMeetingUrlTemplate(meetings, request.actor(), clock.instant());
    }
    if (auditDays != null) {
      store.setAuditRetentionDays(auditDays.intValue(), request.actor(), clock.instant());
    }
    if (linkPreviews != null && !linkPreviewsFixed) {
      store.setLinkPreviews(linkPreviews, request.actor(), clock.instant());
    }
    // Notifies the change listeners, which must see the new link_previews.
    teamSettings.update(choices, request.actor());
    if (words != null) {
      rules.store().setBlockedWords(words, request.actor(), clock.instant());
      rules.refresh();
    }
    return get(request);
  }

  /** Makes the permission table follow a new value of {@code invites}. */
  private void alignPermissions(TeamConfig.PermittedUsers invites, ApiRequest request) {
    runtimeSettings.refresh();
    Map<String, @Nullable String> removals = teamSettings.permissions().removalsFor(invites);
    if (!removals.isEmpty() && teamSettings.fixed().invites().isEmpty()) {
      try {
        runtimeSettings.update(removals, request);
      } catch (ConfigException e) {
        throw ApiException.invalid("invites conflicts with " + String.join("\n", e.problems()));
      }
    }
  }

  /** A value in the configuration takes precedence, so another one would have no effect. */
  private void requireUnchangedIfFixed(ApiRequest request) {
    JsonNode sent = request.body(JsonNode.class);
    JsonNode current =
        ApiJson.read(ApiJson.write(Objects.requireNonNull(get(request).body())), JsonNode.class);
    for (String field : fixedFields()) {
      if (sent.hasNonNull(field) && !sent.path(field).equals(current.path(field))) {
        throw ApiException.invalid(
            field + " is fixed by the server's configuration. Change or remove it there.");
      }
    }
  }

  private static Optional<MeetingUrlTemplate> parseTemplate(String text) {
    try {
      return MeetingUrlTemplate.parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid("meeting_url_template is invalid. " + e.getMessage());
    }
  }
}
