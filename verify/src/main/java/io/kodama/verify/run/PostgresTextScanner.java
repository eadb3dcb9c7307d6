package io.kodama.verify.run;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.workload.MarkedTexts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scans all PostgreSQL tables for leftover message texts. */
record PostgresTextScanner(String jdbcUrl, String user, String password) {

  private static final String TABLES =
      "SELECT format('%I.%I', schemaname, tablename) FROM pg_tables"
          + " WHERE schemaname NOT IN ('pg_catalog', 'information_schema') ORDER BY 1";

  /** Binary values appear as {@code \x…} in a row's text form. */
  private static final Pattern BYTES = Pattern.compile("\\\\x((?:[0-9a-f]{2})+)");

  /** Returns a scanner for the database of a single-process server, which must be running. */
  static PostgresTextScanner of(Path dataFolder) throws IOException {
    Path postgres = dataFolder.resolve("postgres");
    String port = Files.readAllLines(postgres.resolve("data").resolve("postmaster.pid")).get(3);
    return new PostgresTextScanner(
        "jdbc:postgresql://127.0.0.1:" + port.strip() + "/postgres",
        "kodama",
        Files.readString(postgres.resolve("password")).strip());
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(jdbcUrl, user, password);
  }

  /** Records which marked texts are in which table. */
  void scan(MarkedTexts wordings, EventLog journal) throws SQLException {
    try (Connection database = connect()) {
      List<String> tables = new ArrayList<>();
      try (PreparedStatement names = database.prepareStatement(TABLES);
          ResultSet rows = names.executeQuery()) {
        while (rows.next()) {
          tables.add(rows.getString(1));
        }
      }
      for (String table : tables) {
        Set<Long> found = scanTable(database, table, wordings);
        if (!found.isEmpty()) {
          journal.write(at -> new Event.StoredTexts(at, table, List.copyOf(found)));
        }
      }
    }
  }

  private static Set<Long> scanTable(Connection database, String table, MarkedTexts wordings)
      throws SQLException {
    Set<Long> found = new TreeSet<>();
    String mark = wordings.marker();
    String hex = HexFormat.of().formatHex(mark.getBytes(StandardCharsets.UTF_8));
    try (PreparedStatement texts =
        database.prepareStatement(
            "SELECT t::text FROM "
                + table
                + " t WHERE position(? IN t::text) > 0 OR position(? IN t::text) > 0")) {
      texts.setString(1, mark);
      texts.setString(2, hex);
      try (ResultSet rows = texts.executeQuery()) {
        while (rows.next()) {
          String text = rows.getString(1);
          found.addAll(wordings.findAll(text));
          Matcher bytes = BYTES.matcher(text);
          while (bytes.find()) {
            byte[] raw = HexFormat.of().parseHex(bytes.group(1));
            found.addAll(wordings.findAll(new String(raw, StandardCharsets.UTF_8)));
          }
        }
      }
    }
    return found;
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "PostgresTextScanner[" + jdbcUrl + "]";
  }
}
