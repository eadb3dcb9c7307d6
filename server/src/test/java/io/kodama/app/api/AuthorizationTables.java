package io.kodama.app.api;

import io.kodama.SharedRows;
import io.kodama.core.rest.Api;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The expected statuses that {@link AuthorizationIT} checks, from the rows of all features. */
final class AuthorizationTables {

  /** The deprecated alias of each call that has one. */
  private static final Map<String, String> ALIASES =
      new OpenApiValidator()
          .deprecatedAliases().entrySet().stream()
              .collect(
                  Collectors.toMap(
                      pair -> shorten(pair.getValue().name()),
                      pair -> shorten(pair.getKey().name())));

  static final List<String> NON_ROOM = read(SharedRows.AUTHORIZATION);
  static final List<String> GROUP = read(SharedRows.GROUP_AUTHORIZATION);
  static final List<String> DIRECT = read(SharedRows.DIRECT_AUTHORIZATION);
  private static final List<String> GUEST = read(SharedRows.GUEST_AUTHORIZATION);
  private static final List<String> CHANNEL_DIFFERENCES = read(SharedRows.CHANNEL_AUTHORIZATION);

  static final List<String> CHANNEL =
      GROUP.stream().map(row -> find(CHANNEL_DIFFERENCES, callOf(row)).orElse(row)).toList();

  private AuthorizationTables() {}

  /** Returns the status of a call for a guest, given its status for a regular user. */
  static int forGuest(String call, int regular) {
    return find(GUEST, call).map(row -> Integer.parseInt(row.split(" [|] ", 2)[1])).orElse(regular);
  }

  private static Optional<String> find(List<String> table, String call) {
    return table.stream().filter(row -> callOf(row).equals(call)).findAny();
  }

  private static String callOf(String row) {
    return row.split(" [|] ", 2)[0];
  }

  private static String shorten(String operation) {
    return operation.replace(Api.BASE + "/rooms/{room_id}/", "/").replace(Api.BASE, "");
  }

  /** Repeats each row that has a deprecated alias, so both paths must give the same statuses. */
  private static List<String> read(SharedRows section) {
    return section.lines().stream()
        .map(row -> row.replaceAll(" +", " "))
        .flatMap(
            row ->
                Stream.of(
                        row,
                        row.replace(callOf(row), ALIASES.getOrDefault(callOf(row), callOf(row))))
                    .distinct())
        .toList();
  }
}
