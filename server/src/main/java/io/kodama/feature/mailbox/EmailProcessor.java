package io.kodama.feature.mailbox;

import io.kodama.feature.mailbox.mime.EmailHeaders;
import io.kodama.feature.mailbox.mime.EmailParser;
import io.kodama.feature.mailbox.mime.ReceivedEmail;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.mail.imap.ImapException;
import io.kodama.platform.mail.imap.ImapInbox;
import io.kodama.platform.mail.imap.ImapInbox.Download;
import io.kodama.platform.mail.imap.InboxEntry;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Takes one email from the inbox to its rooms. Blocking. */
record EmailProcessor(
    EmailRouter router, EmailPoster poster, EmailFiles files, ItemGuard guard, Metrics metrics) {

  /** What became of an email. */
  enum Outcome {
    POSTED,
    /** Its rooms got a notice instead. */
    REPORTED,
    /** A room accepts no message from its address. */
    REJECTED,
    UNMATCHED,
    /** This server sent it, or another client has removed it. */
    IGNORED
  }

  static final Meter.Counters EMAILS =
      new Meter.Counters(
          "kodama.email.incoming",
          "Emails read from the mailbox, by outcome. An email that stays in the inbox counts again after each reconnection.",
          "outcome",
          Outcome.class);

  /** Gmail accepts no more either. */
  static final long MAX_BYTES = 50L << 20;

  /**
   * @throws IOException if a later attempt may succeed
   */
  Outcome process(ImapInbox inbox, InboxEntry entry) throws IOException {
    EmailHeaders headers = EmailHeaders.parse(entry.header());
    Outcome outcome =
        entry.header().length == 0 || router.isOwn(headers)
            ? Outcome.IGNORED
            : deliver(inbox, entry, headers);
    metrics.increment(outcome);
    return outcome;
  }

  private Outcome deliver(ImapInbox inbox, InboxEntry entry, EmailHeaders headers)
      throws IOException {
    List<RoomAddress> all = router.route(entry, headers);
    List<RoomAddress> open = all.stream().filter(address -> !address.isArchived()).toList();
    if (open.isEmpty()) {
      return all.isEmpty() ? Outcome.UNMATCHED : Outcome.REJECTED;
    }
    AtomicReference<Outcome> outcome = new AtomicReference<>(Outcome.IGNORED);
    guard.runOne(
        "UIDVALIDITY %d, UID %d".formatted(inbox.uidValidity(), entry.uid()),
        () -> outcome.set(download(inbox, entry, headers, open)),
        () -> outcome.set(post(open, EmailKeys.ofHeader(headers, entry), EmailDraft::unreadable)));
    return open.size() < all.size() ? Outcome.REJECTED : Objects.requireNonNull(outcome.get());
  }

  private Outcome download(
      ImapInbox inbox, InboxEntry entry, EmailHeaders headers, List<RoomAddress> addresses)
      throws IOException {
    Path file = files.createTempFile();
    try {
      return switch (fetch(inbox, entry, file)) {
        case GONE -> Outcome.IGNORED;
        case TOO_LARGE -> {
          try (ReceivedEmail email = EmailParser.parse(Files.write(file, entry.header()))) {
            yield post(
                addresses,
                EmailKeys.ofHeader(headers, entry),
                language -> EmailDraft.tooLarge(email, entry.size(), language));
          }
        }
        case COMPLETE -> {
          EmailKeys keys = EmailKeys.of(headers, file, entry.header().length);
          AddressTokens.mask(file);
          try (ReceivedEmail email = EmailParser.parse(file)) {
            yield post(addresses, keys, language -> EmailDraft.of(email, file, language));
          }
        }
      };
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static Download fetch(ImapInbox inbox, InboxEntry entry, Path file) throws IOException {
    try {
      return inbox.download(entry, file, MAX_BYTES);
    } catch (ImapException e) {
      if (e.isRefusal()) {
        throw blameEmail(e);
      }
      throw e;
    }
  }

  /**
   * The guard takes an {@code IOException}, also as a cause, for an outage, and would never skip.
   */
  private static RuntimeException blameEmail(ImapException refusal) {
    return new IllegalStateException(refusal.getMessage());
  }

  /** Returns the worst outcome of the rooms. */
  private Outcome post(
      List<RoomAddress> addresses, EmailKeys keys, Function<Translator, EmailDraft> drafts)
      throws IOException {
    List<Outcome> outcomes = new ArrayList<>();
    for (RoomAddress address : addresses) {
      outcomes.add(poster.post(address, keys, drafts.apply(Languages.match(address.language()))));
    }
    return Collections.max(outcomes);
  }
}
