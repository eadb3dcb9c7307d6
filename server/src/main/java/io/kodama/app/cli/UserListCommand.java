package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.users.UserAdminStore.UserDetails;
import io.kodama.feature.users.UserSearch;
import io.kodama.feature.users.UserSearchStore;
import io.kodama.feature.users.UserSummary.AccountRole;
import io.kodama.feature.users.UserSummary.AccountSource;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints one line for each user, for use in scripts. */
@Command(
    name = "list",
    description = {
      "List users, oldest first.",
      "Prints the username, role, status, two-factor status, source, last activity, email address and display name, tab-separated."
    },
    sortOptions = false)
@NotAudited(Exemption.READ_ONLY)
final class UserListCommand extends InstallationCommand {

  private static final int PAGE_SIZE = 2_000;

  @Parameters(
      arity = "0..1",
      paramLabel = "TEXT",
      description = "Any part of a name or email address.")
  private String text = "";

  @Option(
      names = "--role",
      order = 1,
      paramLabel = "ROLE",
      description = "admin, user_manager, member, guest or bot.")
  private @Nullable String role;

  @Option(
      names = "--status",
      order = 1,
      paramLabel = "STATUS",
      description = "active or deactivated.")
  private @Nullable String status;

  @Option(
      names = "--source",
      order = 1,
      paramLabel = "SOURCE",
      description = "local, sso, ldap or scim.")
  private @Nullable String source;

  @Option(
      names = "--two-factor",
      order = 1,
      arity = "1",
      paramLabel = "true|false",
      description = "Whether the user has an authenticator app or a passkey.")
  private @Nullable Boolean twoFactor;

  @Option(
      names = "--inactive-days",
      order = 1,
      paramLabel = "DAYS",
      description = "Only users who were not seen for this many days.")
  private @Nullable Integer inactiveDays;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    if (inactiveDays != null && (inactiveDays < 1 || inactiveDays > 36_500)) {
      throw new StartupException("--inactive-days must be between 1 and 36500.");
    }
    UserSearch search =
        new UserSearch(
            text,
            choice(role, "--role", AccountRole.class),
            choice(status, "--status", UserSearch.Status.class),
            twoFactor,
            choice(source, "--source", AccountSource.class),
            null,
            inactiveDays == null
                ? null
                : InstantSource.system().instant().minus(Duration.ofDays(inactiveDays)),
            UserSearch.Sort.CREATED,
            false);
    UserSearchStore store = new UserSearchStore(installation.stores().database());
    String cursor = null;
    do {
      UserSearchStore.Result page = store.search(search, cursor, PAGE_SIZE);
      page.users().forEach(user -> out.println(line(user)));
      cursor = page.nextCursor();
    } while (cursor != null);
    return 0;
  }

  private static String line(UserDetails user) {
    Instant seen = user.lastUsedAt();
    return String.join(
        "\t",
        user.user().username(),
        user.summary().role().name().toLowerCase(Locale.ROOT),
        user.deactivated() ? "deactivated" : "active",
        user.summary().twoFactor() ? "on" : "off",
        user.summary().source().name().toLowerCase(Locale.ROOT),
        seen == null ? "-" : seen.truncatedTo(ChronoUnit.SECONDS).toString(),
        Objects.toString(user.email(), "-"),
        user.user().displayName());
  }

  private static <E extends Enum<E>> @Nullable E choice(
      @Nullable String value, String option, Class<E> type) throws StartupException {
    try {
      return value == null ? null : RequestFields.oneOf(value, option, EnumSet.allOf(type));
    } catch (ApiException e) {
      throw new StartupException(e.detail() + ".", e);
    }
  }
}
