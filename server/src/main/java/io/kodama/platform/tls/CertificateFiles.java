package io.kodama.platform.tls;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.SettingFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of the contents of a certificate file and its key file.
 *
 * @param files their paths
 */
record CertificateFiles(HttpConfig.Tls files, String certificate, String key) {

  static final String CERTIFICATE_SETTING = "http.tls-certificate";
  static final String KEY_SETTING = "http.tls-key";

  /**
   * Reads both files.
   *
   * @throws ConfigException listing each file that cannot be read
   */
  static CertificateFiles read(HttpConfig.Tls files) {
    List<String> problems = new ArrayList<>();
    String certificate = read(CERTIFICATE_SETTING, files.certificate(), problems);
    String key = read(KEY_SETTING, files.key(), problems);
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    return new CertificateFiles(files, certificate, key);
  }

  private static String read(String setting, Path file, List<String> problems) {
    try {
      return new String(SettingFile.read(setting, file), StandardCharsets.ISO_8859_1);
    } catch (ConfigException e) {
      problems.addAll(e.problems());
      return "";
    }
  }

  /** Omits the file contents. */
  @Override
  public String toString() {
    return "CertificateFiles[" + files + "]";
  }
}
