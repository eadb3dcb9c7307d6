package io.kodama.feature.importexport.imports;

import io.kodama.feature.users.csv.Roster;
import io.kodama.feature.users.csv.Roster.Entry;
import java.util.List;
import java.util.Locale;

/** Imports only users, from a CSV user list. */
public final class RosterSource implements Source {

  private final String file;
  private final List<Entry> entries;

  /**
   * @param file the file name, for the report
   */
  public RosterSource(String file, List<Entry> entries) {
    this.file = file;
    this.entries = entries;
  }

  @Override
  public String name() {
    return "people";
  }

  @Override
  public void read(Sink sink) {
    for (Entry entry : entries) {
      Roster.Reason reason = entry.leftOut();
      if (reason == null) {
        sink.person(person(entry));
      } else {
        sink.leftOut(reason(reason), "%s, line %d".formatted(file, entry.line()));
      }
    }
  }

  private static LeftOut reason(Roster.Reason reason) {
    return switch (reason) {
      case DUPLICATE -> LeftOut.DUPLICATE;
      case DEACTIVATED -> LeftOut.DEACTIVATED;
      case BOT -> LeftOut.BOT;
      case BAD_ADDRESS -> LeftOut.BAD_ADDRESS;
      case NOBODY -> LeftOut.NOBODY;
    };
  }

  private static SourcePerson person(Entry entry) {
    String email = entry.email();
    String id = email == null ? entry.name() : email.toLowerCase(Locale.ROOT);
    String name = entry.name().isBlank() ? id.replaceFirst("@.*", "") : entry.name();
    String username = email == null ? name : email.replaceFirst("@.*", "");
    return new SourcePerson("people:" + id, username, name, email)
        .as(entry.isGuest() ? SourcePerson.Type.GUEST : SourcePerson.Type.MEMBER);
  }
}
