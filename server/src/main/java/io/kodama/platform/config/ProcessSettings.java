package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.someOf;

import java.nio.file.Path;
import java.util.List;

/** Settings for the process: its mode and roles, its folders, and logging and tracing. */
public final class ProcessSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  public static final Setting<Composition> COMPOSITION =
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
  public static final Setting<String> SERVER_NAME =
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

  public static final SettingsSection TELEMETRY = new SettingsSection();

  static final Setting<LogFormat> LOG_FORMAT =
      TELEMETRY.add(
          "log.format",
          "text",
          oneOf(LogFormat.class),
          "Text for people, JSON for log collectors.");
  static final Setting<String> TRACING_ENDPOINT =
      TELEMETRY.add(
          "tracing.endpoint",
          "",
          matching("|https?://.+", "http://host:4318"),
          "A collector of traces that speaks OTLP over HTTP; without one no message is followed.");
  static final Setting<Integer> TRACING_ONE_IN =
      TELEMETRY.add(
          "tracing.one-in",
          "100",
          integer(1, 1_000_000),
          "One message in so many is followed through all processes.");

  private ProcessSettings() {}
}
