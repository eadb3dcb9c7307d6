package io.kodama.feature.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.feature.mailbox.mime.EmailHeaders;
import io.kodama.platform.mail.imap.InboxEntry;
import io.kodama.platform.runtime.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The hashes by which an email and its conversation are recognized.
 *
 * @param identity the same for each copy of an email, whatever its UID, envelope and route. A
 *     Message-ID is not enough, because senders omit and reuse it.
 */
record EmailKeys(UUID identity, EmailHeaders headers) {

  /** The fields that the author writes, and that mail servers leave alone. */
  private static final List<String> IDENTIFYING_FIELDS =
      List.of("Message-ID", "Date", "From", "To", "Cc", "Subject", "In-Reply-To");

  private static final Pattern REPLY_PREFIX =
      Pattern.compile("(?iu)^(?:(?:re|aw|sv|返信|回复|回覆|답장)(?:\\[\\d++])?+\\s*+[:：]\\s*+)++");

  static EmailKeys of(EmailHeaders headers, Path file, int headerBytes) throws IOException {
    MessageDigest digest = digest(headers);
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Math.min(headerBytes, Files.size(file)));
      in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    }
    return new EmailKeys(toUuid(digest), headers);
  }

  /** For an email that is not downloaded. The size of its body stands for the body. */
  static EmailKeys ofHeader(EmailHeaders headers, InboxEntry email) {
    MessageDigest digest = digest(headers);
    add(digest, Long.toString(email.size() - email.header().length));
    return new EmailKeys(toUuid(digest), headers);
  }

  private static MessageDigest digest(EmailHeaders headers) {
    MessageDigest digest = Hashes.sha256();
    IDENTIFYING_FIELDS.forEach(name -> add(digest, String.join("\n", headers.all(name))));
    if (headers.messageId().isEmpty()) {
      // A device can send the same text twice. The first mail server's stamp tells them apart.
      List<String> hops = headers.all("Received");
      add(digest, hops.isEmpty() ? "" : hops.getLast());
    }
    return digest;
  }

  /** Returns the client ID of one of the email's messages. */
  UUID clientId(int index) {
    return key("message", identity + "/" + index);
  }

  /** Returns the keys under which its conversation may be stored, the most reliable first. */
  List<UUID> threadLookups() {
    List<UUID> keys = new ArrayList<>();
    headers.references().forEach(id -> keys.add(key("id", id)));
    // A reply can arrive before its parent.
    headers.messageId().ifPresent(id -> keys.add(key("referenced", id)));
    // Some programs refer only to the parent, which may be an answer that this mailbox never saw.
    if (!headers.references().isEmpty() && REPLY_PREFIX.matcher(headers.subject()).find()) {
      topic().ifPresent(keys::add);
    }
    return keys;
  }

  /** Returns the keys to store once the email is posted. */
  Set<UUID> stored() {
    Set<UUID> keys = new HashSet<>(Set.of(identity));
    headers.messageId().ifPresent(id -> keys.add(key("id", id)));
    for (String id : headers.references()) {
      keys.add(key("id", id));
      keys.add(key("referenced", id));
    }
    topic().ifPresent(keys::add);
    return keys;
  }

  /** Returns the key of the sender and the subject. */
  Optional<UUID> topic() {
    String subject = REPLY_PREFIX.matcher(headers.subject()).replaceFirst("");
    return subject.isEmpty()
        ? Optional.empty()
        : Optional.of(
            key("topic", headers.sender().address().toLowerCase(Locale.ROOT) + " " + subject));
  }

  private static UUID key(String kind, String value) {
    MessageDigest digest = Hashes.sha256();
    add(digest, kind);
    add(digest, value);
    return toUuid(digest);
  }

  private static void add(MessageDigest digest, String value) {
    digest.update((value.length() + ":" + value).getBytes(UTF_8));
  }

  private static UUID toUuid(MessageDigest digest) {
    return UUID.nameUUIDFromBytes(digest.digest());
  }
}
