package io.kodama.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the manual's list of directories. */
public final class DataGrowthPage {

  private static final Path PAGE = Path.of("../docs/admin/data-directory.md");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  private DataGrowthPage() {}

  /** Returns the names in the first column of the sections whose heading starts with a text. */
  public static List<String> names(String heading) throws IOException {
    return Arrays.stream(Files.readString(PAGE).split("\n## "))
        .filter(section -> section.startsWith(heading))
        .flatMap(String::lines)
        .filter(line -> line.startsWith("| `"))
        .flatMap(row -> NAME.matcher(row.substring(0, row.indexOf('|', 1))).results())
        .map(name -> name.group(1))
        .toList();
  }
}
