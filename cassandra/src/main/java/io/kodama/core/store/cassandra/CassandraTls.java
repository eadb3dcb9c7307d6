package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.ssl.SslEngineFactory;
import io.kodama.core.store.CassandraConfig;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.tls.TrustedCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Configures TLS connections to Cassandra nodes, with certificate verification. */
final class CassandraTls {

  private CassandraTls() {}

  /**
   * Returns the TLS engine factory, or empty if encryption is disabled.
   *
   * @throws ConfigException if the configured CA certificate cannot be read
   */
  static Optional<SslEngineFactory> engineFactory(CassandraConfig config) {
    return config.isEncrypted()
        ? Optional.of(new NodeSslEngineFactory(createContext(config.authority())))
        : Optional.empty();
  }

  private static SSLContext createContext(String authority) {
    try {
      if (authority.isEmpty()) {
        return SSLContext.getDefault();
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(
          createTrustStore(TrustedCertificates.read(CassandraConfig.TLS_AUTHORITY_KEY, authority)));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("TLS is not available in this Java runtime", e);
    }
  }

  private static KeyStore createTrustStore(List<Certificate> certificates)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    int count = 0;
    for (Certificate certificate : certificates) {
      store.setCertificateEntry(String.valueOf(count++), certificate);
    }
    return store;
  }
}
