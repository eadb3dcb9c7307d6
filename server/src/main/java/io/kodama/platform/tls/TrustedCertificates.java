package io.kodama.platform.tls;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.SettingFile;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;

/** Loads the trusted CA certificates that a setting specifies. */
public final class TrustedCertificates {

  private TrustedCertificates() {}

  /**
   * Reads the certificates.
   *
   * @param setting the setting's key, which prefixes error messages
   * @param value PEM text or the path of a PEM file
   * @throws ConfigException if it cannot be read or contains no certificate
   */
  public static List<Certificate> read(String setting, String value) {
    byte[] pem =
        value.contains("-----BEGIN ")
            ? value.getBytes(StandardCharsets.UTF_8)
            : SettingFile.read(setting, Path.of(value));
    List<Certificate> certificates = List.of();
    CertificateException failure = null;
    try {
      certificates =
          List.copyOf(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(pem)));
    } catch (CertificateException e) {
      failure = e;
    }
    if (certificates.isEmpty()) {
      throw new ConfigException(setting + ": contains no certificate in PEM format", failure);
    }
    return certificates;
  }
}
