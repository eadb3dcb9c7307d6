package io.kodama.feature.search;

import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.path;

import io.kodama.platform.config.ProcessSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.nio.file.Path;

/** Settings for full-text search. */
public record SearchSettings(Path dir, int replicas) {

  public static final SettingsGroup<SearchSettings> GROUP =
      new SettingsGroup<>(SearchSettings::read);

  private static final Setting<Path> DIR =
      GROUP.add(
          "search.dir",
          "",
          path(),
          "Directory for the search index, preferably on a local disk. It must not be shared with"
              + " another process. The default is a directory named after the process under"
              + " `search` in `data.dir`. It needs no backup: a missing index is rebuilt from the"
              + " database.");

  private static final Setting<Integer> REPLICAS =
      GROUP.add(
          "search.replicas",
          "2",
          integer(1, 1_000),
          "Number of API servers in a cluster that keep a search index. The others pass their"
              + " queries to these. Use the same value on all API servers.");

  /** The default includes the server name, because cluster nodes may share the data folder. */
  private static SearchSettings read(SettingValues v) {
    return new SearchSettings(
        v.findPath(DIR)
            .orElse(v.dataDir().resolve("search").resolve(v.get(ProcessSettings.SERVER_NAME))),
        v.get(REPLICAS));
  }
}
