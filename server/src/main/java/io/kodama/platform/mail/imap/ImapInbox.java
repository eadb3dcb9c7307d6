package io.kodama.platform.mail.imap;

import jakarta.mail.Flags;
import jakarta.mail.Folder;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.Argument;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.IMAPStore;
import org.eclipse.angus.mail.imap.protocol.BASE64MailboxEncoder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FLAGS;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.Namespaces;
import org.eclipse.angus.mail.imap.protocol.RFC822SIZE;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to the selected inbox. It sends UID commands itself, because the library's message
 * objects would keep every header in memory. Reading marks nothing as read. Blocking, and for one
 * thread at a time.
 */
public final class ImapInbox implements AutoCloseable {

  /** The folder to which {@link #moveOut} moves email. */
  public static final String PROCESSED_FOLDER = "Kodama";

  private static final Logger LOG = LoggerFactory.getLogger(ImapInbox.class);
  private static final int MAX_HEADER_BYTES = 256 << 10;
  private static final int CHUNK_BYTES = 1 << 20;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d-MMM-yyyy", Locale.US).withZone(ZoneOffset.UTC);

  /** The result of a download. */
  public enum Download {
    COMPLETE,
    TOO_LARGE,
    /** Another client has removed the email. */
    GONE
  }

  final int initialCount;
  private final IMAPStore store;
  private final ImapConfig config;
  private final IMAPFolder inbox;
  private final IMAPProtocol connection;
  private final long uidValidity;
  private final boolean supportsIdle;
  private final boolean supportsMove;
  private final boolean supportsUidExpunge;
  private volatile boolean hasNews;
  private @Nullable Thread idler;
  private @Nullable String destination;

  ImapInbox(IMAPStore store, ImapConfig config) throws MessagingException {
    this.store = store;
    this.config = config;
    supportsIdle = store.hasCapability("IDLE");
    supportsMove = store.hasCapability("MOVE");
    supportsUidExpunge = store.hasCapability("UIDPLUS");
    inbox = (IMAPFolder) store.getFolder("INBOX");
    inbox.open(Folder.READ_WRITE);
    uidValidity = inbox.getUIDValidity();
    initialCount = inbox.getMessageCount();
    connection = (IMAPProtocol) inbox.doCommand(protocol -> protocol);
    connection.addResponseHandler(this::noticeNewEmail);
  }

  /** The server can announce an email in its response to any command. */
  private void noticeNewEmail(Response response) {
    if (response instanceof IMAPResponse imap && imap.keyEquals("EXISTS")) {
      hasNews = true;
    }
  }

  public long uidValidity() {
    return uidValidity;
  }

  public boolean supportsIdle() {
    return supportsIdle;
  }

  /** Returns whether an email has arrived since {@link #list} began, or the connection is lost. */
  public boolean hasNews() {
    return hasNews;
  }

  /** Listens for new email in the background until the next command, if the server has IDLE. */
  public void listen() {
    if (supportsIdle && (idler == null || !idler.isAlive())) {
      idler = Thread.ofVirtual().name("imap-idle").start(this::idle);
    }
  }

  private void idle() {
    try {
      inbox.idle();
    } catch (MessagingException | IllegalStateException e) {
      hasNews = true; // the next command reports the failure
    }
  }

  /**
   * Returns the UIDs above a given one, in ascending order.
   *
   * @param readSince read email is omitted if it arrived at least two days before this time
   */
  public long[] list(long afterUid, Instant readSince) throws ImapException {
    hasNews = false;
    // SINCE compares dates in the server's time zone.
    String since = DATE.format(readSince.minus(Duration.ofDays(1)));
    // "n:*" also matches the last email if its UID is below n (RFC 9051, 6.4.9).
    return search("UID %d:* UNDELETED OR UNSEEN SINCE %s".formatted(afterUid + 1, since))
        .filter(uid -> uid > afterUid)
        .sorted()
        .toArray();
  }

  private LongStream search(String criteria) throws ImapException {
    send("NOOP"); // a search covers only the changes that the server has reported
    LongStream.Builder uids = LongStream.builder();
    for (Response response : send("UID SEARCH " + criteria)) {
      if (response instanceof IMAPResponse found && found.keyEquals("SEARCH")) {
        LongStream.generate(found::readLong).takeWhile(uid -> uid > 0).forEach(uids);
      }
    }
    return uids.build();
  }

  /** Returns those of the emails that still exist, in ascending order. */
  public List<InboxEntry> describe(List<Long> uids) throws ImapException {
    List<InboxEntry> entries = new ArrayList<>();
    for (FetchResponse email :
        fetch(
            uids,
            "FLAGS INTERNALDATE RFC822.SIZE BODY.PEEK[HEADER]<0.%d>".formatted(MAX_HEADER_BYTES))) {
      RFC822SIZE size = email.getItem(RFC822SIZE.class);
      INTERNALDATE date = email.getItem(INTERNALDATE.class);
      FLAGS flags = email.getItem(FLAGS.class);
      entries.add(
          new InboxEntry(
              email.getItem(UID.class).uid,
              size == null ? 0 : size.size,
              date == null ? Instant.EPOCH : date.getDate().toInstant(),
              flags != null && flags.contains(Flags.Flag.SEEN),
              content(email)));
    }
    entries.sort(Comparator.comparingLong(InboxEntry::uid));
    return entries;
  }

  /** Writes an email to a file, a mebibyte at a time. One that is too large is not downloaded. */
  public Download download(InboxEntry email, Path file, long maxBytes) throws IOException {
    if (email.size() > maxBytes) {
      return Download.TOO_LARGE;
    }
    long written = 0;
    try (OutputStream out = Files.newOutputStream(file)) {
      byte[] chunk;
      do {
        List<FetchResponse> parts =
            fetch(List.of(email.uid()), "BODY.PEEK[]<%d.%d>".formatted(written, CHUNK_BYTES));
        chunk = parts.isEmpty() ? new byte[0] : content(parts.getFirst());
        out.write(chunk);
        written += chunk.length;
        if (written > maxBytes) {
          return Download.TOO_LARGE;
        }
      } while (chunk.length >= CHUNK_BYTES);
    }
    // An email that is removed during its download ends early, without an error.
    return written == email.size() || search("UID " + email.uid()).findAny().isPresent()
        ? Download.COMPLETE
        : Download.GONE;
  }

  /** Omits the flag changes of other emails, which the server may add to any response. */
  private List<FetchResponse> fetch(List<Long> uids, String items) throws ImapException {
    return Stream.of(send("UID FETCH %s (UID %s)".formatted(set(uids), items)))
        .filter(FetchResponse.class::isInstance)
        .map(FetchResponse.class::cast)
        .filter(email -> email.getItem(UID.class) != null && email.getItem(BODY.class) != null)
        .toList();
  }

  private static byte[] content(FetchResponse email) {
    ByteArray bytes = email.getItem(BODY.class).getByteArray();
    return bytes == null ? new byte[0] : bytes.getNewBytes();
  }

  /**
   * Moves emails to {@link #PROCESSED_FOLDER}, and creates it if needed. On a server with neither
   * MOVE nor UIDPLUS they stay flagged as deleted, because EXPUNGE would also destroy the email
   * that other clients have flagged.
   */
  public void moveOut(List<Long> uids) throws ImapException {
    // After a failure, the next call creates the folder again: a user may have deleted it.
    String folder = destination == null ? createProcessedFolder() : destination;
    destination = null;
    send(
        (supportsMove ? "UID MOVE " : "UID COPY ") + set(uids),
        new Argument().writeString(BASE64MailboxEncoder.encode(folder)));
    destination = folder;
    if (!supportsMove) {
      send("UID STORE " + set(uids) + " +FLAGS.SILENT (\\Deleted)");
      if (supportsUidExpunge) {
        send("UID EXPUNGE " + set(uids));
      }
    }
  }

  /** Some servers keep all folders below a prefix, such as {@code INBOX.}. */
  private String createProcessedFolder() throws ImapException {
    return call(
        protocol -> {
          Namespaces.Namespace[] personal =
              protocol.hasCapability("NAMESPACE") ? protocol.namespace().personal : null;
          String name =
              (personal == null || personal.length == 0 ? "" : personal[0].prefix)
                  + PROCESSED_FOLDER;
          if (protocol.list("", name) == null) {
            protocol.create(name);
            protocol.subscribe(name);
          }
          return name;
        },
        String.class);
  }

  private static String set(List<Long> uids) {
    return uids.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private Response[] send(String command) throws ImapException {
    return send(command, null);
  }

  private Response[] send(String command, @Nullable Argument argument) throws ImapException {
    return call(
        protocol -> {
          Response[] responses = protocol.command(command, argument);
          // The folder would keep an object for each fetched email.
          protocol.notifyResponseHandlers(
              Stream.of(responses)
                  .filter(response -> !(response instanceof FetchResponse))
                  .toArray(Response[]::new));
          protocol.handleResult(responses[responses.length - 1]);
          return responses;
        },
        Response[].class);
  }

  private <T> T call(IMAPFolder.ProtocolCommand command, Class<T> result) throws ImapException {
    try {
      return result.cast(
          inbox.doCommand(
              protocol -> {
                // The library replaces a lost connection with one that has no inbox selected.
                if (!protocol.equals(connection)) {
                  throw new ProtocolException("the connection was closed");
                }
                return command.doCommand(protocol);
              }));
    } catch (MessagingException e) {
      throw ImapException.ofCommand(e, config);
    }
  }

  /** Expunges nothing. */
  @Override
  public void close() {
    logOut(store);
  }

  static void logOut(IMAPStore store) {
    try {
      store.close();
    } catch (MessagingException e) {
      LOG.debug("Cannot close the IMAP connection: {}", e.toString());
    }
  }
}
