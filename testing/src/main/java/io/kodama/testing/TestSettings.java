package io.kodama.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** The deadlines and overload limits of all test servers, from {@code test-server.properties}. */
public final class TestSettings {

  private TestSettings() {}

  /** Returns a new map of these settings and a test's own, which take precedence. */
  public static Map<String, String> with(Map<String, String> overrides) {
    Properties file = new Properties();
    try (InputStream in = TestSettings.class.getResourceAsStream("/test-server.properties")) {
      file.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> settings = new TreeMap<>();
    file.forEach((key, value) -> settings.put(key.toString(), value.toString()));
    settings.putAll(overrides);
    return settings;
  }
}
