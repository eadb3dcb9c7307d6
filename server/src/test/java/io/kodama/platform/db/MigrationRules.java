package io.kodama.platform.db;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds statements that can block writes. A statement that no rule allows counts as blocking. */
final class MigrationRules {
  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile("(?s)--[^\\n]*|(?:'[^']*')+|(\\$[a-z]*\\$).*?\\1");
  private static final String ONLINE =
      String.join(
          "|",
          "CREATE (UNIQUE )?INDEX CONCURRENTLY IF NOT EXISTS [a-z_0-9]+ ON .*",
          "DROP INDEX CONCURRENTLY IF EXISTS \\w+",
          "CALL backfill\\(.*",
          "ALTER TABLE \\w+ VALIDATE CONSTRAINT \\w+",
          "ANALYZE \\w+");
  private static final String CATALOG_ONLY =
      String.join(
          "|",
          "(CREATE( OR REPLACE)?|ALTER|DROP) (FUNCTION|PROCEDURE|(CONSTRAINT )?TRIGGER|VIEW|SEQUENCE) .*",
          "(COMMENT ON|DROP TABLE|LOCK TABLE) .*",
          "ALTER INDEX \\w+ (SET \\(|RENAME |ALTER COLUMN \\d+ SET STATISTICS ).*");
  private static final String CATALOG_ONLY_ACTION =
      String.join(
          "|",
          "ADD COLUMN (?!.*\\b(?i:CHECK|UNIQUE|PRIMARY|REFERENCES|GENERATED|\\w*serial\\d?)\\b).*",
          "ADD CONSTRAINT .* NOT VALID",
          "REPLICA IDENTITY FULL",
          "ALTER COLUMN \\w+ (SET DEFAULT .*|DROP DEFAULT|DROP NOT NULL)",
          "(DROP |RENAME |SET \\().*");

  /** Includes the tables that the script has created so far. */
  private final Set<String> smallTables = new HashSet<>(Set.of("installation", "team_settings"));

  /** A volatile default rewrites the table. */
  private final Set<String> stableFunctions = new HashSet<>(Set.of("now"));

  private MigrationRules() {}

  static List<String> violations(String script, boolean isOnline) {
    MigrationRules rules = new MigrationRules();
    String code =
        COMMENT_OR_LITERAL
            .matcher(script)
            .replaceAll(match -> match.group().startsWith("--") ? "" : "''");
    List<String> violations = new ArrayList<>();
    for (String part : code.split(";", -1)) {
      String statement = part.strip().replaceAll("\\s+", " ");
      if (!statement.isEmpty()
          && !(isOnline ? statement.matches(ONLINE) : rules.allows(statement))) {
        violations.add(statement);
      }
    }
    return violations;
  }

  private boolean allows(String statement) {
    smallTables.addAll(find("^CREATE (?:UNLOGGED )?TABLE (\\w+) \\(", statement));
    stableFunctions.addAll(find("^CREATE FUNCTION (\\w+).* (?:STABLE|IMMUTABLE) ", statement));
    if (statement.matches("CREATE (UNIQUE )?INDEX (?!CONCURRENTLY).*")) {
      return smallTables.containsAll(find("(?i) ON (\\w+)", statement));
    }
    if (statement.matches("(CREATE (UNLOGGED )?TABLE|INSERT|UPDATE|DELETE) .*")) {
      String scans = statement.replaceAll("EXISTS \\(SELECT FROM \\w+\\)", "");
      return smallTables.containsAll(
          find("(?i)(?:^UPDATE| INTO| FROM| JOIN| USING| TABLE) (\\w+)", scans));
    }
    Matcher alter = Pattern.compile("ALTER TABLE (\\w+) (.*)").matcher(statement);
    if (alter.matches()) {
      return smallTables.contains(alter.group(1))
          || Arrays.stream(alter.group(2).split(", ?(?=(?i:ADD|ALTER|DROP|SET|VALIDATE) )", -1))
              .allMatch(this::allowsAction);
    }
    return statement.matches(CATALOG_ONLY);
  }

  private boolean allowsAction(String action) {
    return action.matches(CATALOG_ONLY_ACTION)
        && find("(?i)^ADD COLUMN .* DEFAULT (.*)", action).stream()
            .allMatch(value -> stableFunctions.containsAll(find("(\\w+) ?\\(", value)));
  }

  /** Returns the first group of each match. */
  static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
