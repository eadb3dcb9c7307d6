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
 * Shows each new connection the certificate of the moment; those that stand are not touched. Any
 * thread.
 *
 * <p>A handshake asks for a name first, then for the certificate and the key of that name. So that
 * one which is under way during a change gets both of the same, the name says which was meant, and
 * the one before stays at hand.
 */
final class CurrentCertificate extends X509ExtendedKeyManager {

  /**
   * @param name changes with each certificate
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

  /** A server shows none to others. */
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
