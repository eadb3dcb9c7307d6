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
final class ReloadingKeyManager extends X509ExtendedKeyManager {

  /**
   * A certificate's key manager.
   *
   * @param alias the alias, which is unique to each certificate
   */
  private record Entry(String alias, X509ExtendedKeyManager keys) {}

  private record Entries(Entry current, Entry previous) {}

  private static final char[] NO_PASSWORD = {};

  private volatile Entries entries;
  private int generation;

  ReloadingKeyManager(ServerCertificate first) {
    Entry current = createEntry(first);
    entries = new Entries(current, current);
  }

  synchronized void replace(ServerCertificate next) {
    entries = new Entries(createEntry(next), entries.current());
  }

  private Entry createEntry(ServerCertificate certificate) {
    String alias = "certificate-" + generation++;
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, NO_PASSWORD);
      store.setKeyEntry(
          alias,
          certificate.key(),
          NO_PASSWORD,
          certificate.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return Arrays.stream(factory.getKeyManagers())
          .filter(X509ExtendedKeyManager.class::isInstance)
          .map(keys -> new Entry(alias, (X509ExtendedKeyManager) keys))
          .findFirst()
          .orElseThrow();
    } catch (GeneralSecurityException | java.io.IOException e) {
      throw new IllegalStateException("failed to create an in-memory key store", e);
    }
  }

  private X509ExtendedKeyManager keyManagerFor(String alias) {
    Entries snapshot = entries;
    return alias.equals(snapshot.previous().alias())
        ? snapshot.previous().keys()
        : snapshot.current().keys();
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    return keyManagerFor(alias).getCertificateChain(alias);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return keyManagerFor(alias).getPrivateKey(alias);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return entries.current().keys().chooseEngineServerAlias(keyType, issuers, engine);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return entries.current().keys().chooseServerAlias(keyType, issuers, socket);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return entries.current().keys().getServerAliases(keyType, issuers);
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
