package io.kodama.core.protocol;

import static io.kodama.Fuzz.pick;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** Compares the fast path with the general parser. Single quotes stand for double quotes. */
class EventFrameParserTest {

  private static final String START = "{'type':'event','room_id':'7','name':'a','data':";
  private static final List<String> SPACES = List.of("", "", "", "", " ", "\n", "\t\r");
  private static final List<String> KEYS =
      List.of("'x'", "'y'", "'z'", "''", "'Aa'", "'BB'", "'\\u0078'", "'é'");
  private static final List<String> SCALARS =
      List.of(
          "null",
          "true",
          "false",
          "0",
          "-0",
          "12",
          "-1.50",
          "1e5",
          "2.5E-3",
          "9".repeat(30),
          "9".repeat(33),
          "''",
          "'a b'",
          "'\\' \\\\'",
          "'\\n\\/\\uD800'",
          "'é日本😀'");
  private static final List<String> EXTRA_FIELDS =
      List.of(
          "'keep':'last'",
          "'keep':'here'",
          "'keep':'no'",
          "'keep':null",
          "'name':'b'",
          "'type':'event'",
          "'room_id':'8'",
          "'data':1",
          "'dat':1",
          "'x':1");
  private static final byte[] MUTATIONS = "\0\1\177 \n\"\\,:{}[]0-+.eEu".getBytes(UTF_8);

  @Test
  void shouldAcceptCommonFrames() {
    for (String frame :
        List.of(
            START + "'x'}",
            START + "null,'keep':'last'}",
            START + "{'x':1.5,'y':[-2e3,true,{'x':'日本😀\\n'}],'z':{},'a':[],'b':0},'keep':'here'}",
            " {'data': [1, 2], 'name': 'a', 'room_id': '007', 'type': 'event'}\n")) {
      assertThat(EventFrameParser.parse(bytes(frame))).as(frame).isNotNull();
      assertSameResult(bytes(frame));
    }
  }

  @Test
  void shouldAgreeWithGeneralParserOnGeneratedAndDamagedFrames() {
    Fuzz.forEachSeed(
        random -> {
          for (int i = 0; i < 10; i++) {
            byte[] frame = bytes(frame(random));
            assertSameResult(frame);
            assertSameResult(Arrays.copyOf(frame, random.nextInt(frame.length + 2)));
            for (int k = 0; k < 10; k++) {
              assertSameResult(damage(frame, random));
            }
          }
        });
  }

  @Test
  void shouldAgreeWithGeneralParserAtItsLimits() {
    for (String data :
        List.of(
            "[".repeat(128) + "]".repeat(128),
            "{'" + "k".repeat(50_001) + "':1}",
            "{'a':1,'b':1,'c':1,'d':1,'e':1,'a':1}")) {
      assertSameResult(bytes(START + data + "}"));
    }
    Fuzz.forEachRepetition(
        List.of("[", "{'a':", "1", " "),
        100_000,
        data -> assertSameResult(bytes(START + data + "}")));
  }

  @Test
  void shouldAcceptExactlyWellFormedUtf8() {
    for (int first = 0x80; first <= 0xFF; first++) {
      for (int second : new int[] {0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC0}) {
        for (int length = 1; length <= 4; length++) {
          byte[] character = {(byte) first, (byte) second, (byte) 0x80, (byte) 0xBF};
          byte[] frame = bytes(START + "'" + "x".repeat(length) + "'}");
          System.arraycopy(character, 0, frame, START.length() + 1, length);
          boolean isWellFormed = Arrays.equals(new String(frame, UTF_8).getBytes(UTF_8), frame);

          assertThat(EventFrameParser.parse(frame) != null).isEqualTo(isWellFormed);
        }
      }
    }
  }

  private static void assertSameResult(byte[] frame) {
    assertThat(describe(ClientFrameParser.parse(frame)))
        .as(() -> new String(frame, UTF_8))
        .isEqualTo(describe(ClientFrameParser.parseAnyType(frame)));
  }

  private static Object describe(ClientFrame frame) {
    return frame instanceof ClientFrame.Event event
        ? List.of(
            event.roomId(),
            event.roomText(),
            event.name(),
            event.keep(),
            Arrays.toString(event.data().bytes()))
        : frame;
  }

  private static String frame(Random random) {
    List<String> fields = new ArrayList<>();
    fields.add("'type':'event'");
    fields.add("'room_id':" + pick(random, List.of("'7'", "'123456789012345678'", "''", "'0'")));
    fields.add("'name':" + pick(random, List.of("'a'", "'a.b-c'", "'A b'", "'\\u0061'")));
    fields.add("'data'" + pick(random, SPACES) + ":" + value(random, 3));
    while (random.nextInt(3) == 0) {
      fields.add(pick(random, EXTRA_FIELDS));
    }
    Collections.shuffle(fields, random);
    return "{" + String.join("," + pick(random, SPACES), fields) + "}" + pick(random, SPACES);
  }

  private static String value(Random random, int depth) {
    int kind = depth == 0 ? 0 : random.nextInt(3);
    String value = pick(random, SCALARS);
    if (kind > 0) {
      StringJoiner items = new StringJoiner(",", kind == 1 ? "[" : "{", kind == 1 ? "]" : "}");
      for (int i = random.nextInt(4); i > 0; i--) {
        items.add((kind == 1 ? "" : pick(random, KEYS) + ":") + value(random, depth - 1));
      }
      value = items.toString();
    }
    return pick(random, SPACES) + value + pick(random, SPACES);
  }

  /** Replaces, inserts or deletes one byte. */
  private static byte[] damage(byte[] frame, Random random) {
    int at = random.nextInt(frame.length - 1);
    int growth = random.nextInt(3) - 1;
    byte[] damaged = Arrays.copyOf(frame, frame.length + growth);
    System.arraycopy(frame, at + 1, damaged, at + 1 + growth, frame.length - at - 1);
    if (growth >= 0) {
      damaged[at] =
          random.nextInt(4) == 0
              ? (byte) random.nextInt(256)
              : MUTATIONS[random.nextInt(MUTATIONS.length)];
    }
    return damaged;
  }

  private static byte[] bytes(String frame) {
    return frame.replace('\'', '"').getBytes(UTF_8);
  }
}
