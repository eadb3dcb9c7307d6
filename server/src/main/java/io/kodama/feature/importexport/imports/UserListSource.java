package io.kodama.feature.importexport.imports;

import io.kodama.feature.users.csv.UserList;
import io.kodama.feature.users.csv.UserList.Entry;
import java.util.List;
import java.util.Locale;

/**
 * Imports only users, from a CSV user list.
 *
 * @param file the file name, for the report
 */
public record UserListSource(String file, List<Entry> entries) implements ImportSource {

  @Override
  public String name() {
    return "people";
  }

  @Override
  public void read(Sink sink) {
    for (Entry entry : entries) {
      UserList.Reason reason = entry.leftOut();
      if (reason == null) {
        sink.user(toUser(entry));
      } else {
        String cell = entry.unknownStatus() == null ? "" : " (" + entry.unknownStatus() + ")";
        sink.skipped(reason(reason), "%s, line %d%s".formatted(file, entry.line(), cell));
      }
    }
  }

  private static SkipReason reason(UserList.Reason reason) {
    return switch (reason) {
      case DUPLICATE -> SkipReason.DUPLICATE;
      case DEACTIVATED -> SkipReason.DEACTIVATED;
      case BOT -> SkipReason.BOT;
      case BAD_ADDRESS -> SkipReason.BAD_ADDRESS;
      case NOBODY -> SkipReason.NOBODY;
      case UNKNOWN_STATUS -> SkipReason.UNKNOWN_STATUS;
    };
  }

  private static SourceUser toUser(Entry entry) {
    String email = entry.email();
    String id = email == null ? entry.name() : email.toLowerCase(Locale.ROOT);
    String name = entry.name().isBlank() ? id.replaceFirst("@.*", "") : entry.name();
    String username = email == null ? name : email.replaceFirst("@.*", "");
    return new SourceUser("people:" + id, username, name, email)
        .withDetails(entry.details())
        .withType(entry.isGuest() ? SourceUser.Type.GUEST : SourceUser.Type.MEMBER);
  }
}
