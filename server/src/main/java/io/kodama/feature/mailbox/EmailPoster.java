package io.kodama.feature.mailbox;

import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageStore;
import io.kodama.feature.integrations.incoming.WebhookSenderResolver;
import io.kodama.feature.mailbox.EmailProcessor.Outcome;
import io.kodama.feature.mailbox.mime.EmailContent;
import io.kodama.model.CodePoints;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.media.FileName;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.MarkdownConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts an email to one room, unless it is already there. Thread-safe and blocking. */
record EmailPoster(
    WebhookSenderResolver senders,
    MessageSubmitter submitter,
    MessageStore messages,
    EmailKeyStore posted,
    EmailFiles files) {

  private static final Logger LOG = LoggerFactory.getLogger(EmailPoster.class);
  private static final Duration RATE_LIMIT_PAUSE = Duration.ofMillis(100);
  private static final int MAX_REASON_LENGTH = 200;

  /** A preview would tell the sender that the email has arrived, and show a remote image. */
  private static final MessageExtras NO_PREVIEWS = MessageExtras.NONE.withLinksRemoved();

  /**
   * Returns after the commit.
   *
   * @throws IOException if a later attempt may succeed
   */
  Outcome post(RoomAddress address, EmailKeys keys, EmailDraft draft) throws IOException {
    EmailKeyStore.Lookup known = posted.find(address.room(), keys);
    if (known.isPosted()) {
      return Outcome.POSTED;
    }
    try {
      UserId sender = senders.resolve(address.webhook(), address.webhook().name(), List.of());
      EmailDraft allowed = checkTexts(draft);
      Long thread = known.threadSeq();
      for (int i = 0; i < allowed.parts().size(); i++) {
        // A reply is also shown in the room, because no member may follow its thread.
        var placement = new Placement(null, thread, i == 0, i > 0 || keys.headers().isAutomatic());
        var key = new MessageKey(address.room(), sender, keys.clientId(i));
        Message message = findOrSend(key, placement, allowed.parts().get(i), allowed.language());
        thread = Objects.requireNonNullElse(message.placement().threadSeq(), message.seq());
      }
      posted.add(address.room(), keys, Objects.requireNonNull(thread));
      senders.webhooks().recordUse(address.webhook());
      return allowed.isNotice() ? Outcome.REPORTED : Outcome.POSTED;
    } catch (ApiException e) {
      rethrowIfTemporary(e);
      LOG.atWarn()
          .addKeyValue("roomId", address.room())
          .log("An email stays in the inbox, because its room rejects it: {}", e.detail());
      return Outcome.REJECTED;
    }
  }

  /** A blocked word in any part rejects the whole email, before a file is stored. */
  private EmailDraft checkTexts(EmailDraft draft) {
    try {
      for (EmailDraft.Part part : draft.parts()) {
        senders.guard().requireTexts(new RoomAction.Post(part.text()));
        part.files()
            .forEach(
                file ->
                    senders.guard().requireTexts(new RoomAction.Upload(FileName.of(file.name()))));
      }
      return draft;
    } catch (ApiException e) {
      return EmailDraft.rejected(e.detail(), draft.language());
    }
  }

  private Message findOrSend(
      MessageKey key, Placement placement, EmailDraft.Part part, Translator language)
      throws IOException {
    List<Message> stored = messages.findStored(List.of(key));
    if (!stored.isEmpty()) {
      return stored.getFirst();
    }
    List<FileId> attached = new ArrayList<>();
    List<String> notices = new ArrayList<>();
    for (EmailFiles.Source file : part.files()) {
      switch (files.store(file, key.roomId(), key.userId())) {
        case EmailFiles.Stored(FileId id) -> attached.add(id);
        case EmailFiles.Refused(String reason) ->
            notices.add(
                language.text(
                    TextKey.MAILBOX_FILE_REFUSED,
                    EmailContent.literal(FileName.of(file.name())),
                    CodePoints.truncate(reason, MAX_REASON_LENGTH)));
      }
    }
    try {
      return send(key, placement, EmailDraft.withNotices(part.text(), notices), attached);
    } catch (ApiException e) {
      rethrowIfTemporary(e);
      return send(
          key,
          placement,
          EmailDraft.rejected(e.detail(), language).parts().getFirst().text(),
          List.of());
    }
  }

  private Message send(MessageKey key, Placement placement, String text, List<FileId> attached)
      throws IOException {
    var submission =
        new MessageSubmission(
            key.roomId(),
            key.clientId(),
            null,
            text,
            placement,
            attached,
            List.of(),
            SendOptions.of(extras(text)));
    try {
      while (!trySubmit(submission, key.userId())) {
        Thread.sleep(RATE_LIMIT_PAUSE);
      }
      return submitter
          .awaitCommit(key)
          .orElseThrow(() -> new IOException("The message of an email was not committed in time."));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while posting an email", e);
    }
  }

  /** Returns false at the sender's rate limit, which paces a backlog. */
  private boolean trySubmit(MessageSubmission submission, UserId sender) {
    try {
      submitter.sendAsWebhook(submission, sender);
      return true;
    } catch (ApiException e) {
      if (e.code() == ApiException.Code.RATE_LIMITED) {
        return false;
      }
      throw e;
    }
  }

  /** Only converted text may be long. Its source is what a Slack bot reads. */
  private static MessageExtras extras(String text) {
    return MessageText.check(null, text) == MessageText.Check.TOO_LONG
        ? NO_PREVIEWS.withSource(
            Json.JSON.createObjectNode().put("text", MarkdownConverter.escape(text)).toString())
        : NO_PREVIEWS;
  }

  private static void rethrowIfTemporary(ApiException failure) throws IOException {
    if (failure.code().status() >= 500) {
      throw new IOException("Cannot post an email. " + failure.detail(), failure);
    }
  }
}
