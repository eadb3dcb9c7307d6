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
          "Directory for the search index, preferably on a local disk. It must not be shared with"
              + " another process. The default is a directory named after the process under"
              + " `search` in `data.dir`. It needs no backup: a missing index is rebuilt from the"
              + " database.");

  private SearchSettings() {}

  /** The default includes the server name, because cluster nodes may share the data folder. */
  private static Path read(SettingValues v) {
    return v.findPath(DIR)
        .orElse(v.dataDir().resolve("search").resolve(v.get(ProcessSettings.SERVER_NAME)));
  }
}
