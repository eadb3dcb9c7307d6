package io.kodama.platform.tls;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.SettingFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What the two files of a certificate held at one moment.
 *
 * @param files where they are
 */
record CertificateFiles(HttpConfig.Tls files, String certificate, String key) {

  static final String CERTIFICATE = "http.tls-certificate";
  static final String KEY = "http.tls-key";

  /**
   * @throws ConfigException naming each that cannot be read
   */
  static CertificateFiles read(HttpConfig.Tls files) {
    List<String> problems = new ArrayList<>();
    String certificate = read(CERTIFICATE, files.certificate(), problems);
    String key = read(KEY, files.key(), problems);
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

  /** Without what is in them. */
  @Override
  public String toString() {
    return "CertificateFiles[" + files + "]";
  }
}
