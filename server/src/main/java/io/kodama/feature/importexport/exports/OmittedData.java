package io.kodama.feature.importexport.exports;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Describes the data that exports omit. */
final class OmittedData {

  /** Generated from {@code not_exported} in the {@code tables.yaml} of all packages. */
  private static final String RESOURCE = "/omitted-data.txt";

  private OmittedData() {}

  /** Lists what an administrator's export omits, whether or not the server has such data. */
  static List<String> describe(OutputFormat format, ExportScope scope) {
    if (scope == ExportScope.MEMBER) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("An export of this kind never contains:"));
    readResource().lines().forEach(text -> lines.add("  " + text));
    if (format != OutputFormat.KODAMA || scope != ExportScope.SERVER) {
      lines.add("  User groups, blocks, bans, Slack blocks and team settings");
      lines.add("  Sidebar sections, saved messages, reminders and scheduled messages");
    }
    if (format != OutputFormat.KODAMA) {
      lines.add("  Quotes, buttons, profiles, administrator roles and room settings");
    }
    return lines;
  }

  private static String readResource() {
    try (InputStream file = OmittedData.class.getResourceAsStream(RESOURCE)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
