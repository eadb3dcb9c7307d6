package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.someOf;
import static io.kodama.platform.config.SettingType.stringList;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Settings for the process: its mode and roles, its folders, and logging and tracing. */
final class ProcessSettings {

  static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Composition> COMPOSITION =
      SECTION.add(
          "composition",
          "embedded",
          oneOf(Composition.class),
          "One process with everything inside, or a cluster.");
  static final Setting<List<ServerRole>> ROLES =
      SECTION.add(
          "roles",
          "gateway,api,worker,push",
          someOf(ServerRole.class),
          "The steps this process runs; a cluster's processes differ in this.");
  static final Setting<String> SERVER_NAME =
      SECTION.add(
          "server.name",
          "kodama-1",
          matching("[a-z0-9][a-z0-9-]{0,40}", "1 to 41 of a-z 0-9 -"),
          "Names this process in logs, in `welcome` and in Redis; give each process of a cluster"
              + " its own.");
  static final Setting<Path> DATA_DIR =
      SECTION.add(
          "data.dir",
          "data",
          path(),
          "Where this process keeps files: the embedded database, the signing key. A cluster's"
              + " processes keep only the key there.");
  static final Setting<Path> FILES_DIR =
      SECTION.add(
          "files.dir",
          "",
          path(),
          "Folder for the files that people send; without it, `files` in `data.dir`. In a cluster"
              + " all API servers need the same one, on a disk that they share, and without it"
              + " nobody can send files.");
  static final Setting<List<String>> FILES_HEIF_DECODER =
      SECTION.add(
          "files.heif-decoder",
          "heif-dec,heif-convert",
          stringList(),
          "Programs that make a JPEG of an HEIC or AVIF, called with both files; the first that is"
              + " there is used. `off` for none.");
  static final Setting<Path> SEARCH_DIR =
      SECTION.add(
          "search.dir",
          "",
          path(),
          "Folder for the index with which messages are found, for this process alone and best on a"
              + " local disk; without it, one in `data.dir` that has the name of the process. It needs"
              + " no backup: what is missing is built again from the database.");
  static final Setting<Duration> FILES_REMOVED_TTL =
      SECTION.add(
          "files.removed-ttl",
          "1h",
          duration("0s", "30d"),
          "How long the bytes of removed files stay, out of everybody's reach: a backup of the"
              + " database needs a copy of the files that is made in that time after it.");
  static final Setting<LogFormat> LOG_FORMAT =
      SECTION.add(
          "log.format",
          "text",
          oneOf(LogFormat.class),
          "Text for people, JSON for log collectors.");
  static final Setting<String> TRACING_ENDPOINT =
      SECTION.add(
          "tracing.endpoint",
          "",
          matching("|https?://.+", "http://host:4318"),
          "A collector of traces that speaks OTLP over HTTP; without one no message is followed.");
  static final Setting<Integer> TRACING_ONE_IN =
      SECTION.add(
          "tracing.one-in",
          "100",
          integer(1, 1_000_000),
          "One message in so many is followed through all processes.");

  private ProcessSettings() {}
}
