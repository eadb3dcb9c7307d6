package io.kodama.core.permissions;

import io.kodama.model.Ids;
import io.kodama.platform.config.SettingType;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users who have a permission.
 *
 * @param groups IDs, because a handle can pass to another group
 */
public record Audience(boolean everyone, boolean admins, Set<Long> groups) {

  public static final Audience EVERYONE = new Audience(true, true, Set.of());
  public static final Audience ADMINS = new Audience(false, true, Set.of());
  public static final Audience NOBODY = new Audience(false, false, Set.of());

  private static final String GROUPS = "groups:";
  private static final int MAX_GROUPS = 100;

  static final SettingType<Audience> TYPE =
      new SettingType<>("everyone, admins, nobody or groups:ID,ID", Audience::parse);

  static Audience parse(String text) {
    return switch (text) {
      case "everyone" -> EVERYONE;
      case "admins" -> ADMINS;
      case "nobody" -> NOBODY;
      default -> new Audience(false, true, parseGroups(text));
    };
  }

  private static Set<Long> parseGroups(String text) {
    if (!text.startsWith(GROUPS)) {
      throw new IllegalArgumentException();
    }
    // Beyond the limit, the last item contains commas and is no ID.
    return Stream.of(text.substring(GROUPS.length()).split(",", MAX_GROUPS))
        .map(id -> Ids.parse(id.strip()).orElseThrow(IllegalArgumentException::new))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether it can include a user who has no server role. */
  public boolean exceedsAdmins() {
    return everyone || !groups.isEmpty();
  }
}
