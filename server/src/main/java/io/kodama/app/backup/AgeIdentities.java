package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.DecryptingChannelFactory;
import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.armor.ArmoredDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The age private keys that decrypt a backup. */
final class AgeIdentities {

  static final AgeIdentities NONE = new AgeIdentities(List.of());

  private static final String BINARY_HEADER = "age-encryption.org/";
  private static final String ARMORED_HEADER = "-----BEGIN AGE ENCR";

  private final List<RecipientStanzaReader> keys;

  private AgeIdentities(List<RecipientStanzaReader> keys) {
    this.keys = keys;
  }

  static AgeIdentities read(List<Path> files) throws IOException {
    List<String> keys = new ArrayList<>();
    for (Path file : files) {
      List<String> words =
          AgeKeyFile.words(file).stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
      List<String> found =
          words.stream().filter(word -> word.startsWith(AgeKeyFile.PRIVATE_PREFIX)).toList();
      if (found.isEmpty()
          && words.stream().anyMatch(word -> word.startsWith("AGE-SECRET-KEY-PQ-"))) {
        throw new IOException(
            file
                + " contains a post-quantum age key, which is not supported; use the X25519 key to which the backup was encrypted");
      }
      if (found.isEmpty()) {
        throw new IOException(
            "%s contains no private key that starts with %s; use the file that age-keygen wrote, and if it has a passphrase, decrypt it with \"age -d\" first"
                .formatted(file, AgeKeyFile.PRIVATE_PREFIX));
      }
      keys.addAll(found);
    }
    return parse(keys);
  }

  static AgeIdentities parse(List<String> encoded) throws IOException {
    List<RecipientStanzaReader> keys = new ArrayList<>();
    for (String key : encoded) {
      try {
        keys.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key));
      } catch (GeneralSecurityException | RuntimeException _) {
        throw new IOException(
            "a private key is incomplete or mistyped; it has 74 characters on one line");
      }
    }
    return new AgeIdentities(keys);
  }

  /** Returns the content of an archive, which may or may not be encrypted. */
  InputStream openArchive(InputStream archive) throws IOException {
    PushbackInputStream in = new PushbackInputStream(archive, BINARY_HEADER.length());
    byte[] header = in.readNBytes(BINARY_HEADER.length());
    in.unread(header);
    return switch (new String(header, UTF_8)) {
      case BINARY_HEADER -> decrypt(in);
      case ARMORED_HEADER -> decrypt(in, new ArmoredDecryptingChannelFactory());
      default -> in;
    };
  }

  /** Thrown if none of the keys decrypts a file. */
  static final class MissingKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingKeyException(String message) {
      super(message);
    }
  }

  InputStream decrypt(InputStream in) throws IOException {
    return decrypt(in, new StandardDecryptingChannelFactory());
  }

  private InputStream decrypt(InputStream in, DecryptingChannelFactory format) throws IOException {
    if (keys.isEmpty()) {
      throw new MissingKeyException(
          "it is encrypted; pass the private key with --identity KEY_FILE");
    }
    try {
      return Channels.newInputStream(format.newDecryptingChannel(Channels.newChannel(in), keys));
    } catch (UnsupportedRecipientStanzaException _) {
      throw new MissingKeyException(
          "it is encrypted to another key; pass that key with --identity KEY_FILE");
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new PayloadException("the age header is damaged", e);
    }
  }
}
