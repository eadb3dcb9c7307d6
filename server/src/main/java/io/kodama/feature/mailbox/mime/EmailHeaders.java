package io.kodama.feature.mailbox.mime;

import io.kodama.model.CodePoints;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.util.List;
import java.util.Locale;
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

  /**
   * Exchange splits a Japanese character between two words, which Angus Mail decodes separately.
   */
  private static final Pattern ADJACENT_WORDS =
      Pattern.compile("(?i)(=\\?[\\w-]++\\?B\\?)(?:(?:[a-z0-9+/]{4})++=?\\?=\\s++\\1)++");

  private static final Pattern SEAM = Pattern.compile("=?\\?=\\s++=\\?[\\w-]++\\?[Bb]\\?");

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

  private final InternetHeaders fields;

  EmailHeaders(InternetHeaders fields) {
    this.fields = fields;
  }

  /** Parses a header without its body. No content makes it fail. */
  public static EmailHeaders parse(byte[] header) {
    try {
      return new EmailHeaders(new MimeReader().readHeaders(new ByteArrayInputStream(header)));
    } catch (IOException | MessagingException e) {
      throw new IllegalStateException("cannot read a byte array", e);
    }
  }

  /** Returns the decoded values of a field, from the top. */
  public List<String> all(String name) {
    return values(name).map(EmailHeaders::decode).toList();
  }

  /** Returns the decoded value of the topmost field of this name. */
  public Optional<String> first(String name) {
    return raw(name).map(EmailHeaders::decode);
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
          .map(sender -> new Sender(displayName(from, sender), sender.getAddress()))
          .orElse(new Sender("", ""));
    } catch (AddressException | IndexOutOfBoundsException malformed) {
      return new Sender("", from);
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
    return !Set.of("", "no").contains(keyword("Auto-Submitted"))
        || keyword("Precedence").equals("auto_reply")
        || keyword("Content-Type").equals("multipart/report")
        || raw("Return-Path").filter("<>"::equals).isPresent()
        || AUTO_REPLY_FIELDS.stream().anyMatch(name -> raw(name).isPresent())
        || MAIL_SYSTEM
            .matcher(sender.address().isEmpty() ? sender.name() : sender.address())
            .matches();
  }

  Optional<String> raw(String name) {
    return values(name).findFirst();
  }

  /** Returns the first word of a field in lower case, or an empty string. */
  String keyword(String name) {
    return raw(name).orElse("").split("[;\\s(]", 2)[0].toLowerCase(Locale.ROOT);
  }

  /** Unfolds the values. {@code MimeUtility.unfold} would take quadratic time. */
  private Stream<String> values(String name) {
    return Stream.ofNullable(fields.getHeader(name))
        .flatMap(Stream::of)
        .map(raw -> raw.replace("\r\n", "").strip());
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

  /** Decodes encoded words (RFC 2047), unless their charset is unknown. */
  static String decode(String raw) {
    try {
      return MimeUtility.decodeText(
          ADJACENT_WORDS
              .matcher(limit(raw))
              .replaceAll(words -> SEAM.matcher(words.group()).replaceAll("")));
    } catch (UnsupportedEncodingException unknown) {
      return limit(raw);
    }
  }

  private static String limit(String raw) {
    return CodePoints.truncate(raw, MAX_TEXT_LENGTH);
  }
}
