package io.kodama.feature.mailbox;

import io.kodama.feature.mailbox.mime.EmailHeaders;
import io.kodama.model.RoomId;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.imap.InboxEntry;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the rooms of an email. Blocking.
 *
 * @param mailbox the mailbox's own address
 */
record EmailRouter(
    RoomAddressStore addresses, String mailbox, Supplier<Optional<MailConfig>> outgoing) {

  private static final Pattern RECEIVED_FOR = Pattern.compile("\\sfor\\s++<?+([!-:=?-~]{3,254}+)");
  private static final int MAX_HOPS = 20;

  /** Returns whether this server sent the email. Posting a notification could cause the next. */
  boolean isOwn(EmailHeaders headers) {
    return headers.isAutomatic()
        && outgoing
            .get()
            .filter(mail -> mail.from().equalsIgnoreCase(headers.sender().address()))
            .isPresent();
  }

  /** Returns one address for each room. */
  List<RoomAddress> route(InboxEntry email, EmailHeaders headers) {
    List<String> envelope =
        Stream.concat(headers.envelopeRecipients().stream(), stampedRecipients(headers)).toList();
    // Delivered-To also names the mailbox itself in the email for an alias.
    Stream<String> specific =
        envelope.stream().filter(address -> !address.equalsIgnoreCase(mailbox));
    List<RoomAddress> found = find(Stream.concat(specific, headers.recipients().stream()));
    Map<RoomId, RoomAddress> byRoom = new LinkedHashMap<>();
    for (RoomAddress address : found.isEmpty() ? find(envelope.stream()) : found) {
      // The time of arrival has no fractions of a second.
      boolean isOld =
          email.receivedAt().isBefore(address.assignedAt().truncatedTo(ChronoUnit.SECONDS));
      if (!isOld || !email.isRead()) {
        byRoom.putIfAbsent(address.room(), address);
      }
    }
    return List.copyOf(byRoom.values());
  }

  /** With LMTP, Postfix records a Bcc to an alias only here. */
  private static Stream<String> stampedRecipients(EmailHeaders headers) {
    return headers.all("Received").stream()
        .flatMap(hop -> RECEIVED_FOR.matcher(hop).results())
        .map(match -> match.group(1))
        .limit(MAX_HOPS);
  }

  private List<RoomAddress> find(Stream<String> recipients) {
    List<String> folded = recipients.map(address -> address.toLowerCase(Locale.ROOT)).toList();
    return addresses.find(
        folded.stream().flatMap(address -> AddressTokens.find(address).stream()).toList(), folded);
  }
}
