package io.kodama.feature.notifications.email;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.core.store.Range;
import io.kodama.feature.notifications.email.MissedMessageQueue.MissedMessage;
import io.kodama.feature.notifications.email.MissedMessageQueue.RecipientLease;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.summary.LiteralTexts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MissedMessageComposerIT {

  private final ApiFixture api = ApiFixture.shared();
  private final UserId ann = api.createUser().userId();

  @Test
  void shouldQuoteLiteralText() throws IOException {
    assertThat(LiteralTexts.all())
        .allSatisfy(
            text ->
                assertThat(emailFor(text))
                    .contains("\n> " + text.replaceAll("(?U)\\s+", " ").strip() + "\n"));
  }

  @Test
  void shouldMarkTheDirectionAfterALeadingMention() {
    assertThat(emailFor("@all مرحبا")).contains("> \u200F@all مرحبا");
  }

  /** Omits the invisible character that keeps email clients from detecting links. */
  private String emailFor(String text) {
    RoomId room = new RoomId(1);
    MissedMessage missed =
        new MissedMessage(
            new MissedMessageQueue.Entry(1, new Range(room, 0, 1), EPOCH, EPOCH, null, null),
            new Message(room, 1, new MessageId(1), ann, new UUID(0, 0), "text", text, EPOCH));
    return new MissedMessageComposer(api.users, () -> "Hanami", "https://chat.example", true)
        .compose(
            new RecipientLease(ann, "token", EPOCH),
            "ann@example.com",
            "en",
            List.of(missed),
            List.of(),
            Optional::of)
        .text()
        .replace("\u200C", "");
  }
}
