package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.users.PeopleStore.Known;
import io.kodama.feature.users.csv.Encoding;
import io.kodama.feature.users.csv.Roster;
import io.kodama.feature.users.csv.Roster.Entry;
import io.kodama.feature.users.csv.Roster.Result;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Previews an uploaded list of users before any invitation is sent. */
public final class RosterRoutes implements Routes {

  private static final int LONGEST = 1024 * 1024;

  private final People people;

  public RosterRoutes(People people) {
    this.people = people;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/admin/people/preview", ADMIN_MANAGE, this::preview));
  }

  /**
   * @param encoding the character encoding used to read the list
   */
  record Preview(String encoding, List<EntryView> people) {}

  /**
   * @param line the line number in the file, from 1
   * @param leftOut why the entry will not be invited; absent if it will be
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record EntryView(long line, String name, @Nullable String email, @Nullable String leftOut) {}

  private Answer preview(Call call) {
    byte[] file = call.body().getBytes();
    if (file.length > LONGEST) {
      throw Problem.invalid("a list has 1 MiB at most");
    }
    return switch (Roster.read(file, encoding(call.text("encoding")))) {
      case Result.People(Encoding encoding, List<Entry> entries) ->
          Answer.ok(new Preview(word(encoding), views(entries)));
      case Result.NoText() -> throw Problem.invalid("this is no text, or not in that encoding");
      case Result.NoHeading() ->
          throw Problem.invalid("no row has headings such as name and e-mail");
      case Result.TooMany() ->
          throw Problem.invalid("a list has %d people at most".formatted(Roster.MOST));
    };
  }

  private List<EntryView> views(List<Entry> entries) {
    Map<String, Known> known =
        people.known(entries.stream().flatMap(entry -> Stream.ofNullable(entry.email())).toList());
    return entries.stream().map(entry -> view(entry, known)).toList();
  }

  private static EntryView view(Entry entry, Map<String, Known> known) {
    String email = entry.email();
    Known already = email == null ? null : known.get(email.toLowerCase(Locale.ROOT));
    Enum<?> leftOut = entry.leftOut() == null ? already : entry.leftOut();
    return new EntryView(entry.line(), entry.name(), email, leftOut == null ? null : word(leftOut));
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static @Nullable Encoding encoding(@Nullable String name) {
    if (name == null) {
      return null;
    }
    for (Encoding encoding : Encoding.values()) {
      if (word(encoding).equals(name)) {
        return encoding;
      }
    }
    throw Problem.invalid("encoding has no such value");
  }
}
