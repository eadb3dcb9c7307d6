package io.kodama.feature.mailbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state of the mailbox, as this process last saw it.
 *
 * @param skipped the unread emails that stay in the inbox, because no room accepts them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MailboxStatus(
    State state, @Nullable String error, @Nullable Instant checkedAt, int skipped) {

  static final MailboxStatus OFF = new MailboxStatus(State.OFF, null, null, 0);
  static final MailboxStatus CONNECTING = new MailboxStatus(State.CONNECTING, null, null, 0);

  enum State {
    OFF,
    CONNECTING,
    CONNECTED,
    FAILING;

    @JsonValue
    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  MailboxStatus failing(String cause) {
    return new MailboxStatus(State.FAILING, cause, checkedAt, skipped);
  }
}
