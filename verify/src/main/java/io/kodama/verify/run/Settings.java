package io.kodama.verify.run;

import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Settings of a server under test. Only limits on what one client may do are raised: a few clients
 * stand for many. Nothing that a promise rests on is touched.
 */
final class Settings {

  private static final Map<String, String> LIMITS =
      Map.of(
          "limits.messages-per-second", "1000000",
          "limits.messages-burst", "1000000",
          "limits.signals-per-second", "1000000",
          // Nobody takes a backup, and the end of a run does not wait for an hour.
          "files.removed-ttl", "5s",
          // Where there is one: faults meet messages on their way there and back.
          "cassandra.move-after", "1s",
          // More than workers, so that faults move them from one to another.
          "ingest.partitions", "8");

  private Settings() {}

  static String newKey() {
    return "kdm_" + UUID.randomUUID().toString().replace("-", "");
  }

  static Map<String, String> of(String apiKey) {
    Map<String, String> settings = new TreeMap<>(LIMITS);
    settings.put("api-key", apiKey);
    return settings;
  }
}
