package io.kodama.feature.search;

import static io.kodama.platform.config.SettingType.path;

import io.kodama.platform.config.ProcessSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.nio.file.Path;

/** Settings for full-text search. */
public final class SearchSettings {

  /** The folder of this process's search index, which must not be shared. */
  public static final SettingsGroup<Path> GROUP = new SettingsGroup<>(SearchSettings::read);

  private static final Setting<Path> DIR =
      GROUP.add(
          "search.dir",
          "",
          path(),
          "Folder for the index with which messages are found, for this process alone and best on a"
              + " local disk; without it, one in `data.dir` that has the name of the process. It needs"
              + " no backup: what is missing is built again from the database.");

  private SearchSettings() {}

  /** The default includes the server name, because cluster nodes may share the data folder. */
  private static Path read(SettingValues v) {
    return v.findPath(DIR)
        .orElse(v.dataDir().resolve("search").resolve(v.get(ProcessSettings.SERVER_NAME)));
  }
}
