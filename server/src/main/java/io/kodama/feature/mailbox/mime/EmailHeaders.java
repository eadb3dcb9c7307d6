package io.kodama.feature.mailbox.mime;

import io.kodama.model.CodePoints;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The header fields of an email. The sender controls all of them. Thread-safe. */
public final class EmailHeaders {

  private static final int MAX_REFERENCES = 50;
  private static final int MAX_RECIPIENTS = 1_000;

  /** For a sender or a subject, before decoding. */
  private static final int MAX_TEXT_LENGTH = 8 << 10;

  private static final Pattern ID = Pattern.compile("<([!-;=?-~]{1,998}+)>");
  private static final Pattern BARE_ID = Pattern.compile("[!-;=?-~]{1,998}+");
  private static final Pattern ADDRESS =
      Pattern.compile("(?<!%1$s)%1$s++@%1$s++".formatted("[^\\s\\p{Cntrl}<>()@,;:\"]"));
  private static final Pattern DISPLAY_NAME = Pattern.compile("\"(?:\\\\.|[^\"])*+\"?");
  private static final Pattern MAIL_SYSTEM =
      Pattern.compile("(?i)(?:mailer-daemon|post_?master)(?:@.*)?");
  private static final Set<String> AUTO_REPLY_FIELDS =
      Set.of("x-autoreply", "x-autorespond", "x-failed-recipients");

  /**
   * The From field. Both values may be empty.
   *
   * @param name the display name
   */
  public record Sender(String name, String address) {}

  /** By lower-case name, unfolded and with one character for each byte. */
  private final Map<String, List<String>> fields = new HashMap<>();

  EmailHeaders(List<StringBuilder> lines) {
    for (StringBuilder line : lines) {
      int colon = line.indexOf(":");
      if (colon > 0) {
        fields
            .computeIfAbsent(key(line.substring(0, colon).trim()), _ -> new ArrayList<>())
            .add(line.substring(colon + 1).replaceFirst("^[ \t]++", "").stripTrailing());
      }
    }
  }

  /** Parses a header without its body. No content makes it fail. */
  public static EmailHeaders parse(byte[] header) {
    try (var lines = new LineScanner(new ByteArrayInputStream(header), 0)) {
      return HeaderBlock.read(lines).headers();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the decoded values of a field, from the top. */
  public List<String> all(String name) {
    String charset = charset();
    return values(name).map(raw -> EncodedWords.decode(limit(raw), charset)).toList();
  }

  /** Returns the decoded value of the topmost field of this name. */
  public Optional<String> first(String name) {
    return raw(name).map(this::decode);
  }

  /** Returns the Message-ID without its angle brackets. */
  public Optional<String> messageId() {
    return ids("Message-ID").stream()
        .findFirst()
        .or(() -> raw("Message-ID").filter(BARE_ID.asMatchPredicate()));
  }

  /**
   * Returns up to 50 IDs of earlier emails: the parent first, and the thread's first email last.
   */
  public List<String> references() {
    List<String> ids =
        Stream.concat(ids("In-Reply-To").stream(), ids("References").reversed().stream())
            .distinct()
            .toList();
    return ids.size() <= MAX_REFERENCES
        ? ids
        : Stream.concat(ids.stream().limit(MAX_REFERENCES - 1), Stream.of(ids.getLast())).toList();
  }

  public String subject() {
    return first("Subject").orElse("").strip();
  }

  /** Returns the first sender. An address is never decoded, so it cannot pose as another. */
  public Sender sender() {
    String from = limit(raw("From").or(() -> raw("Sender")).orElse(""));
    try {
      List<InternetAddress> senders = List.of(InternetAddress.parseHeader(from, false));
      // An unquoted comma in the name makes it look like two senders.
      return senders.stream()
          .filter(sender -> sender.getAddress().contains("@"))
          .findFirst()
          .or(() -> senders.stream().findFirst())
          .map(sender -> new Sender(displayName(from, sender), unencoded(sender.getAddress())))
          .orElse(new Sender("", ""));
    } catch (AddressException e) {
      return new Sender("", unencoded(from));
    }
  }

  private String displayName(String from, InternetAddress sender) {
    int bracket = from.indexOf("<" + sender.getAddress());
    String name = bracket < 0 ? sender.getPersonal() : from.substring(0, bracket).strip();
    return name == null ? "" : decode(name).replaceAll("^\"|\"$|\\\\(?=[\"\\\\])", "");
  }

  /** Returns the addresses that mail servers recorded at delivery, which include those of Bcc. */
  public List<String> envelopeRecipients() {
    return addresses("Delivered-To", "X-Original-To", "Envelope-To", "X-Envelope-To");
  }

  /** Returns the addresses of To and Cc. */
  public List<String> recipients() {
    return addresses("To", "Cc");
  }

  /** Returns whether this is a bounce, a vacation reply or other generated email (RFC 3834). */
  public boolean isAutomatic() {
    Sender sender = sender();
    return !Set.of("", "no").contains(field("Auto-Submitted").value())
        || field("Precedence").value().equals("auto_reply")
        || field("Content-Type").value().equals("multipart/report")
        || raw("Return-Path").filter("<>"::equals).isPresent()
        || AUTO_REPLY_FIELDS.stream().anyMatch(fields::containsKey)
        || MAIL_SYSTEM
            .matcher(sender.address().isEmpty() ? sender.name() : sender.address())
            .matches();
  }

  Optional<String> raw(String name) {
    return values(name).findFirst();
  }

  MimeField field(String name) {
    return MimeField.parse(raw(name).orElse(""));
  }

  private Stream<String> values(String name) {
    return fields.getOrDefault(key(name), List.of()).stream();
  }

  private List<String> ids(String name) {
    return values(name).flatMap(raw -> ID.matcher(raw).results()).map(id -> id.group(1)).toList();
  }

  private List<String> addresses(String... names) {
    return Stream.of(names)
        .flatMap(this::values)
        .flatMap(raw -> ADDRESS.matcher(DISPLAY_NAME.matcher(raw).replaceAll(" ")).results())
        .map(MatchResult::group)
        .distinct()
        .limit(MAX_RECIPIENTS)
        .toList();
  }

  private String decode(String raw) {
    return EncodedWords.decode(limit(raw), charset());
  }

  private String charset() {
    return field("Content-Type").raw("charset");
  }

  private static String unencoded(String raw) {
    return EncodedWords.unencoded(raw, "");
  }

  private static String limit(String raw) {
    return CodePoints.truncate(raw, MAX_TEXT_LENGTH);
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
