package io.kodama.feature.compliance;

import io.kodama.core.feature.UserDataExport;
import io.kodama.platform.db.Slice;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects what the features add to one user's data export. */
final class FeatureData implements UserDataExport {

  private final Map<String, Map<String, Object>> objects = new LinkedHashMap<>();
  private final Map<String, Function<@Nullable String, Slice<?>>> lists = new LinkedHashMap<>();

  @Override
  public void addField(String file, String field, Object value) {
    objects.computeIfAbsent(file, _ -> new LinkedHashMap<>()).put(field, value);
  }

  @Override
  public void addList(String file, Function<@Nullable String, Slice<?>> pages) {
    lists.put(file, pages);
  }

  void writeTo(ZipArchiveWriter archive) throws IOException {
    for (var object : objects.entrySet()) {
      archive.add(object.getKey(), object.getValue());
    }
    for (var list : lists.entrySet()) {
      archive.addList(list.getKey(), () -> writeItems(archive, list.getValue()));
    }
  }

  private static void writeItems(
      ZipArchiveWriter archive, Function<@Nullable String, Slice<?>> pages) throws IOException {
    String cursor = null;
    do {
      Slice<?> page = pages.apply(cursor);
      for (Object item : page.items()) {
        archive.writeItem(item);
      }
      cursor = page.nextCursor();
    } while (cursor != null);
  }
}
