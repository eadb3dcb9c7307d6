package io.kodama.core.feature;

import io.kodama.platform.db.Slice;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The JSON files of one user's data export. */
public interface UserDataExport {

  /** Adds a field to the JSON object in a file. Several features can add fields to one file. */
  void addField(String file, String field, Object value);

  /**
   * Adds a file that holds a JSON array.
   *
   * @param pages returns the page for a cursor, which is null for the first page; called while the
   *     export is streamed
   */
  void addList(String file, Function<@Nullable String, Slice<?>> pages);
}
