package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.kodama.SeededProperty;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.model.RoomId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClientFrameParserTest {

  private static ClientFrame parse(String frame) {
    return ClientFrameParser.parse(frame.getBytes(StandardCharsets.UTF_8));
  }

  /** Any input parses to a frame or to a malformed result, and never throws. */
  @Test
  void shouldNeverThrow() {
    SeededProperty.check(
        random -> {
          byte[] frame = new byte[random.nextInt(200)];
          random.nextBytes(frame);
          assertThatNoException().isThrownBy(() -> ClientFrameParser.parse(frame));
        });
  }

  @Test
  void shouldNeverThrowForAnyTextInAField() {
    SeededProperty.check(
        random -> {
          String quoted = randomText(random).replace("\\", "\\\\").replace("\"", "\\\"");
          assertThatNoException()
              .isThrownBy(
                  () ->
                      parse("{\"type\":\"sync\",\"after_seq\":0,\"room_id\":\"" + quoted + "\"}"));
        });
  }

  /** Returns random UTF-16 code units, including control characters and lone surrogates. */
  private static String randomText(Random random) {
    return random
        .ints(random.nextInt(100), 0, Character.MAX_VALUE + 1)
        .map(unit -> random.nextInt(4) == 0 ? unit % 128 : unit)
        .collect(
            StringBuilder::new, (text, unit) -> text.append((char) unit), StringBuilder::append)
        .toString();
  }

  @Test
  void shouldRejectRoomIdThatCannotBeEchoed() {
    for (String bad : List.of("\\ud800", "x\\udc00", "\\u0000")) {
      ClientFrame frame = parse("{\"type\":\"sync\",\"after_seq\":0,\"room_id\":\"" + bad + "\"}");
      assertThat(frame).as(bad).isInstanceOf(ClientFrame.Malformed.class);
    }
  }

  @Test
  void shouldEchoSyncRoomIdVerbatim() {
    ClientFrame frame = parse("{\"type\":\"sync\",\"after_seq\":0,\"room_id\":\"007\"}");

    assertThat(frame)
        .isInstanceOfSatisfying(
            ClientFrame.Sync.class,
            sync -> {
              assertThat(sync.roomId()).isEmpty();
              byte[] response =
                  ServerFrames.error(
                      ErrorCode.NOT_MEMBER,
                      null,
                      "text",
                      new ErrorSubject(null, sync.roomText()),
                      null);
              assertThat(new String(response, StandardCharsets.UTF_8))
                  .contains("\"room_id\":\"007\"");
            });
  }

  @Test
  void shouldIgnoreUnknownFields() {
    assertThat(
            parse(
                "{\"type\":\"read\",\"room_id\":\"5\",\"seq\":3,\"x\":{\"y\":[1,{}]},\"z\":null}"))
        .isEqualTo(new ClientFrame.Read(Optional.of(new RoomId(5)), 3));
  }

  @Test
  void shouldRejectMalformedFrames() {
    for (String bad :
        List.of(
            "",
            "{",
            "[]",
            "null",
            "{} {}",
            "{\"type\":\"ping\",\"type\":\"ping\"}",
            "{\"type\":\"dance\"}",
            "{\"type\":1}",
            "{\"type\":\"read\",\"room_id\":\"5\",\"seq\":-1}",
            "{\"type\":\"read\",\"room_id\":\"5\",\"seq\":\"1\"}",
            "{\"type\":\"read\",\"room_id\":5,\"seq\":1}",
            "{\"type\":\"read\",\"room_id\":\"5\",\"seq\":99999999999999999999}",
            "{\"type\":\"typing\",\"room_id\":\"5\",\"is_typing\":1}",
            "{\"type\":\"sync\",\"room_id\":\"5\",\"after_seq\":0,\"limit\":201}",
            "{\"type\":\"watch_presence\",\"user_ids\":[1]}",
            "{\"x\":" + "[".repeat(100) + "]".repeat(100) + "}")) {
      assertThat(parse(bad)).as(bad).isInstanceOf(ClientFrame.Malformed.class);
    }
  }

  @Test
  void shouldAcceptSendOptionsOnlyIfAllAreWellFormed() {
    List<String> values = List.of("null", "true", "1", "1.5", "'5'", "{}", "['a','b']", "['a',1]");
    Random random = new Random(41);
    for (int round = 0; round < 500; round++) {
      Object[] fields = {"['a','b']", "true", "true", "'5'", "1"};
      int index = random.nextInt(fields.length);
      String value = values.get(random.nextInt(values.size()));
      boolean valid =
          value.equals(fields[index]) || (value.equals("null") && fields[index].equals("true"));
      fields[index] = value;
      String options =
          "'poll':{'options':%s,'anonymous':%s},'confirm':%s,'forward':{'room_id':%s,'seq':%s}"
              .formatted(fields);
      String frame =
          "{'type':'send','room_id':'1','client_id':'%s',%s}".formatted(new UUID(1, 1), options);

      assertThat(parse(frame.replace("'", "\"")))
          .as(frame)
          .isInstanceOf(valid ? ClientFrame.Send.class : ClientFrame.Malformed.class);
    }
  }
}
