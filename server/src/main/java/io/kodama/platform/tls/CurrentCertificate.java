package io.kodama.platform.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that presents the current certificate to each new connection. Existing connections
 * are not affected. Thread-safe.
 *
 * <p>A handshake first chooses an alias and then requests the certificate and key for that alias.
 * Each certificate has its own alias and the previous one is retained, so a handshake that overlaps
 * a reload still gets a matching pair.
 */
final class CurrentCertificate extends X509ExtendedKeyManager {

  /**
   * A certificate's key manager.
   *
   * @param name the alias, which is unique to each certificate
   */
  private record Shown(String name, X509ExtendedKeyManager keys) {}

  private record Both(Shown now, Shown before) {}

  private static final char[] NO_PASSWORD = {};

  private volatile Both shown;
  private int changes;

  CurrentCertificate(ServerCertificate first) {
    Shown now = shown(first);
    shown = new Both(now, now);
  }

  synchronized void replace(ServerCertificate next) {
    shown = new Both(shown(next), shown.now());
  }

  private Shown shown(ServerCertificate certificate) {
    String name = "certificate-" + changes++;
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, NO_PASSWORD);
      store.setKeyEntry(
          name,
          certificate.key(),
          NO_PASSWORD,
          certificate.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return Arrays.stream(factory.getKeyManagers())
          .filter(X509ExtendedKeyManager.class::isInstance)
          .map(keys -> new Shown(name, (X509ExtendedKeyManager) keys))
          .findFirst()
          .orElseThrow();
    } catch (GeneralSecurityException | java.io.IOException e) {
      throw new IllegalStateException("this Java runtime cannot keep a certificate in memory", e);
    }
  }

  private X509ExtendedKeyManager named(String name) {
    Both both = shown;
    return name.equals(both.before().name()) ? both.before().keys() : both.now().keys();
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String name) {
    return named(name).getCertificateChain(name);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String name) {
    return named(name).getPrivateKey(name);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return shown.now().keys().chooseEngineServerAlias(keyType, issuers, engine);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return shown.now().keys().chooseServerAlias(keyType, issuers, socket);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return shown.now().keys().getServerAliases(keyType, issuers);
  }

  /** This key manager has no client certificates. */
  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }
}
