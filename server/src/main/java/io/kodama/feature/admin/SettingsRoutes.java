package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.app.PeoplePorts;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.config.TeamConfig.RuledBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What holds for everybody on the server, for its administrators to see and to change. */
public final class SettingsRoutes {

  private static final long LONGEST_WINDOW = Duration.ofDays(3650).toSeconds();
  private static final long LARGEST_FILE = 1L << 40;
  private static final long LARGEST_QUOTA = 1L << 50;

  private static final int MOST_DOMAINS = 100;

  private final TeamRules rules;
  private final boolean sendsLetters;

  public SettingsRoutes(PeoplePorts people) {
    this.rules = people.rules();
    this.sendsLetters = people.letters().isPresent();
  }

  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/settings", ADMIN_READ, this::read),
        Endpoint.of("PATCH", "/admin/settings", ADMIN_MANAGE, this::change));
  }

  public record Change(
      @Nullable String name,
      @Nullable String registration,
      @Nullable String invites,
      @Nullable String emoji,
      @Nullable Long editWindowS,
      @Nullable Long maxFileSize,
      @Nullable Long retentionDays,
      @Nullable String roomRetention,
      @Nullable List<@Nullable String> emailDomains,
      @Nullable Long fileQuota,
      @Nullable Long fileQuotaPerPerson) {

    public TeamChoices choices() {
      return new TeamChoices(
          Optional.ofNullable(name).map(Fields::roomName),
          word(registration, "registration", Registration.class),
          word(invites, "invites", Circle.class),
          word(emoji, "emoji", Circle.class),
          within(editWindowS, "edit_window_s", 0, LONGEST_WINDOW).map(Duration::ofSeconds),
          within(maxFileSize, "max_file_size", 1, LARGEST_FILE),
          within(retentionDays, "retention_days", 0, RetentionStore.MAX_DAYS).map(Math::toIntExact),
          word(roomRetention, "room_retention", RuledBy.class),
          Optional.ofNullable(emailDomains).map(Change::domains),
          within(fileQuota, "file_quota", 0, LARGEST_QUOTA),
          within(fileQuotaPerPerson, "file_quota_per_person", 0, LARGEST_QUOTA));
    }

    private static List<String> domains(List<@Nullable String> some) {
      if (some.size() > MOST_DOMAINS) {
        throw Problem.invalid("email_domains holds at most " + MOST_DOMAINS);
      }
      return some.stream()
          .map(
              one ->
                  TeamConfig.emailDomain(one == null ? "" : one)
                      .orElseThrow(
                          () -> Problem.invalid("email_domains holds names such as example.com")))
          .distinct()
          .toList();
    }

    private static <E extends Enum<E>> Optional<E> word(
        @Nullable String text, String field, Class<E> type) {
      if (text == null) {
        return Optional.empty();
      }
      for (E value : type.getEnumConstants()) {
        if (wire(value).equals(text)) {
          return Optional.of(value);
        }
      }
      throw Problem.invalid(field + " has no such value");
    }

    private static Optional<Long> within(@Nullable Long value, String field, long min, long max) {
      if (value != null && (value < min || value > max)) {
        throw Problem.invalid("%s must be %d to %d".formatted(field, min, max));
      }
      return Optional.ofNullable(value);
    }
  }

  /**
   * @param fixed the fields that files or environment set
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
          wire(config.registration()),
          wire(config.invites()),
          wire(config.emoji()),
          config.editWindow().toSeconds(),
          config.maxFileSize(),
          config.retentionDays(),
          wire(config.roomRetention()),
          config.emailDomains(),
          config.fileQuota(),
          config.fileQuotaPerPerson(),
          names(fixed));
    }
  }

  /** What is chosen, as the wire spells it. */
  public static List<String> names(TeamChoices fixed) {
    List<String> names = new ArrayList<>();
    fixed.name().ifPresent(_ -> names.add("name"));
    fixed.registration().ifPresent(_ -> names.add("registration"));
    fixed.invites().ifPresent(_ -> names.add("invites"));
    fixed.emoji().ifPresent(_ -> names.add("emoji"));
    fixed.editWindow().ifPresent(_ -> names.add("edit_window_s"));
    fixed.maxFileSize().ifPresent(_ -> names.add("max_file_size"));
    fixed.retentionDays().ifPresent(_ -> names.add("retention_days"));
    fixed.roomRetention().ifPresent(_ -> names.add("room_retention"));
    fixed.emailDomains().ifPresent(_ -> names.add("email_domains"));
    fixed.fileQuota().ifPresent(_ -> names.add("file_quota"));
    fixed.fileQuotaPerPerson().ifPresent(_ -> names.add("file_quota_per_person"));
    return names;
  }

  public static String wire(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private Answer read(Call call) {
    return Answer.ok(Settings.of(rules.now(), rules.fixed()));
  }

  private Answer change(Call call) {
    TeamChoices choices = call.body(Change.class).choices();
    if (!sendsLetters && choices.emailDomains().filter(some -> !some.isEmpty()).isPresent()) {
      throw Problem.invalid(
          "email_domains needs a mail server (mail.host), as addresses are proved by a letter");
    }
    rules.change(choices, call.actor());
    return read(call);
  }
}
