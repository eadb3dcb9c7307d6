package io.kodama.verify.run;

import io.kodama.verify.workload.FileStorageInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Inspects the files in a storage directory and their database rows.
 *
 * @param folder the servers' {@code files.dir}, or the directory of the object store's bucket
 */
record LocalFileStorageInspector(PostgresTextScanner store, Path folder)
    implements FileStorageInspector {

  /**
   * Files are named by their ID, and thumbnails have longer names. An object store's bucket has no
   * subdirectories.
   */
  private static final Pattern FILE = Pattern.compile("(?:[0-9a-f]{2}/)?(\\d+)");

  @Override
  public List<UnattachedFile> listUnattached() throws IOException {
    return query("SELECT file_id, name, user_id FROM files WHERE seq IS NULL").stream()
        .map(row -> new UnattachedFile(row.get(0), row.get(1), row.get(2)))
        .toList();
  }

  @Override
  public Set<String> listKnownIds() throws IOException {
    return query(
            "SELECT file_id FROM files UNION SELECT file_id FROM removed_files"
                + " UNION SELECT file_id FROM held_files")
        .stream()
        .map(List::getFirst)
        .collect(Collectors.toSet());
  }

  private List<List<String>> query(String query) throws IOException {
    List<List<String>> all = new ArrayList<>();
    try (Connection database = store.connect();
        PreparedStatement statement = database.prepareStatement(query);
        ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          row.add(rows.getString(i));
        }
        all.add(row);
      }
    } catch (SQLException e) {
      throw new IOException("failed to list the stored files", e);
    }
    return all;
  }

  @Override
  public Set<String> listStoredIds() throws IOException {
    try (Stream<Path> all =
        Files.find(folder, 2, (path, attributes) -> attributes.isRegularFile())) {
      return all.map(path -> FILE.matcher(folder.relativize(path).toString()))
          .filter(Matcher::matches)
          .map(name -> name.group(1))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
