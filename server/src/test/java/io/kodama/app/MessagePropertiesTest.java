package io.kodama.app;

import static io.kodama.model.MessageProperties.PER_READER;
import static io.kodama.model.MessageProperties.assertKept;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.records.MessageRecord;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.MessageSize;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageProperties;
import io.kodama.model.UserId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fails for each step that omits a property of a message. */
class MessagePropertiesTest {

  /** Only the server's consumers use it. */
  private static final String STREAM_REV = "extras.stream.Ended.rev";

  /** Only erasure reads it. The versions of a note name its editors. */
  private static final String COEDITED = "extras.note.coedited";

  @Test
  void shouldStoreEveryExtra() {
    assertKept(
        "MessageExtrasJson",
        message -> message.with(MessageExtrasJson.read(MessageExtrasJson.write(message.extras()))),
        "extras" + PER_READER);
  }

  @Test
  void shouldCountEveryExtraAsNotEmpty() throws ReflectiveOperationException {
    MessageExtras full = MessageProperties.sample().extras();
    var parts = MessageExtras.class.getRecordComponents();
    var constructor =
        MessageExtras.class.getConstructor(
            Arrays.stream(parts).map(part -> part.getType()).toArray(Class<?>[]::new));
    for (int set = 0; set < parts.length; set++) {
      Object[] values = new Object[parts.length];
      for (int i = 0; i < parts.length; i++) {
        values[i] = parts[i].getAccessor().invoke(i == set ? full : MessageExtras.NONE);
      }
      values[set] = values[set] instanceof Boolean ? true : values[set];
      assertThat(constructor.newInstance(values).isEmpty())
          .as("MessageExtras.isEmpty omits %s", parts[set].getName())
          .isFalse();
    }
  }

  @Test
  void shouldSendEveryPropertyToClients() {
    assertKept(
        "MessageJson",
        MessagePropertiesTest::json,
        "extras.source",
        "extras.linksRemoved",
        STREAM_REV,
        COEDITED);
  }

  @Test
  void shouldRecordEveryProperty() {
    assertKept("MessageRecord", message -> json(record(message)), STREAM_REV, COEDITED);
  }

  @Test
  void shouldNameEveryUser() {
    assertKept("MessageRecord.users", UserId.class, message -> record(message).users());
  }

  @Test
  void shouldReportEveryVisibleText() {
    assertKept(
        "MessageRecord.visibleTexts",
        String.class,
        message -> record(message).visibleTexts(),
        ".*Type",
        "buttons.id",
        "extras.links.imageUrl",
        "extras.data",
        "extras.source");
  }

  @Test
  void shouldIndexEveryTextThatUsersWrite() {
    assertKept(
        "SecondaryTexts",
        String.class,
        message -> message.content() + SecondaryTexts.of(message),
        ".*Type",
        "buttons",
        "revision.reactions",
        "extras.links",
        "extras.data",
        "extras.blocks", // its texts are in the content
        "extras.source");
  }

  @Test
  void shouldCountApplicationDataInTheSizeOfAMessage() {
    Message message = MessageProperties.sample();
    String data = "{\"note\":\"" + "x".repeat(4_000) + "\"}";

    assertThat(MessageSize.forClient(message.with(message.extras().withData(data))))
        .isEqualTo(
            MessageSize.forClient(message.with(message.extras().withData(null))) + data.length());
  }

  private static MessageRecord record(Message message) {
    return new MessageRecord(message, List.of());
  }

  private static String json(Object value) {
    return new String(ApiJson.write(value), UTF_8);
  }
}
