package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.SettingsUpdate;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import java.util.List;

/** Lets administrators read and change the server-wide settings. */
public final class SettingsRoutes implements Routes {

  private final TeamRules rules;
  private final boolean sendsLetters;

  public SettingsRoutes(TeamRules rules, boolean sendsLetters) {
    this.rules = rules;
    this.sendsLetters = sendsLetters;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/settings", ADMIN_READ, this::read),
        Endpoint.of("PATCH", "/admin/settings", ADMIN_MANAGE, this::change));
  }

  /**
   * @param fixed the fields that are set by configuration files or the environment
   */
  record Settings(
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
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fixed) {

    static Settings of(TeamConfig config, TeamChoices fixed) {
      return new Settings(
          config.name(),
          Json.wireName(config.registration()),
          Json.wireName(config.invites()),
          Json.wireName(config.emoji()),
          config.editWindow().toSeconds(),
          config.maxFileSize(),
          config.retentionDays(),
          Json.wireName(config.roomRetention()),
          config.emailDomains(),
          config.fileQuota(),
          config.fileQuotaPerPerson(),
          SettingsUpdate.names(fixed));
    }
  }

  private Answer read(Call call) {
    return Answer.ok(Settings.of(rules.now(), rules.fixed()));
  }

  private Answer change(Call call) {
    TeamChoices choices = call.body(SettingsUpdate.class).choices();
    if (!sendsLetters && choices.emailDomains().filter(some -> !some.isEmpty()).isPresent()) {
      throw Problem.invalid(
          "email_domains needs a mail server (mail.host), as addresses are proved by a letter");
    }
    rules.change(choices, call.actor());
    return read(call);
  }
}
