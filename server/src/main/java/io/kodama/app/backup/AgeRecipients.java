package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The age public keys to which backups are encrypted. Without any, data is written unchanged. */
public final class AgeRecipients {

  private final Map<String, RecipientStanzaWriter> keys;

  private AgeRecipients(Map<String, RecipientStanzaWriter> keys) {
    this.keys = keys;
  }

  /** Returns the configured recipients. Reads their file on each call. */
  public static AgeRecipients of(BackupConfig config) throws IOException {
    List<String> all = new ArrayList<>(config.recipients());
    if (config.recipientsFile().isPresent()
        && !all.addAll(AgeKeyFile.words(config.recipientsFile().get()))) {
      throw new IOException(
          config.recipientsFile().get()
              + " contains no age public key; add one, or remove the setting");
    }
    return parse(all);
  }

  /** An error never quotes a key, which may be a private one. */
  static AgeRecipients parse(List<String> encoded) throws IOException {
    Map<String, RecipientStanzaWriter> keys = new TreeMap<>();
    for (String text : encoded) {
      if (text.toUpperCase(Locale.ROOT).contains("AGE-SECRET-KEY-")) {
        throw new IOException(
            "found a private key, which must stay off the server; use the public key that \"age-keygen -y KEY_FILE\" prints");
      }
      String key = text.toLowerCase(Locale.ROOT);
      // The data of a key never contains "1", so an X25519 key cannot start like this.
      if (key.startsWith("age1pq1") || key.startsWith("age1tagpq1")) {
        throw new IOException(
            "recipient %d is a post-quantum age key, which is not supported; create an X25519 key by running age-keygen without -pq"
                .formatted(encoded.indexOf(text) + 1));
      }
      try {
        keys.put(key, X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key));
      } catch (GeneralSecurityException | RuntimeException _) {
        throw new IOException(
            "recipient %d is not a valid age public key; copy all 62 characters of a key that starts with age1 (SSH and plugin keys are not supported)"
                .formatted(encoded.indexOf(text) + 1));
      }
    }
    return new AgeRecipients(keys);
  }

  /** Recipients, and a private key that decrypts what is written for them. */
  record Verifiable(AgeRecipients recipients, AgeIdentities identities) {}

  /** Adds a key that exists only in memory, with which the server reads back one backup. */
  Verifiable withEphemeralKey() throws IOException {
    if (keys.isEmpty()) {
      return new Verifiable(this, AgeIdentities.NONE);
    }
    try {
      KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
      List<String> all = new ArrayList<>(keys.keySet());
      all.add(new String(pair.getPublic().getEncoded(), UTF_8));
      return new Verifiable(
          parse(all),
          AgeIdentities.parse(List.of(new String(pair.getPrivate().getEncoded(), UTF_8))));
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  /** Returns a stream that encrypts to {@code out} and closes it. */
  OutputStream encrypt(OutputStream out) throws IOException {
    if (keys.isEmpty()) {
      return out;
    }
    try {
      return Channels.newOutputStream(
          new StandardEncryptingChannelFactory()
              .newEncryptingChannel(Channels.newChannel(out), keys.values()));
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  /** Returns the public keys in a canonical form. */
  String canonical() {
    return String.join(",", keys.keySet());
  }
}
