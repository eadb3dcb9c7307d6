package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataTest {

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"花見の写真.jpg", "👩‍👩‍👧.png", "a b,c.txt", "", "\u0000"})
  void shouldReadNamesOfAllScripts(String name) {
    String header = "filename " + base64(name) + ",filetype " + base64("image/jpeg");

    assertThat(Metadata.of(header).flatMap(Metadata::fileName)).contains(name);
    assertThat(Metadata.of(header.replace("filename", "name")).flatMap(Metadata::fileName))
        .contains(name);
  }

  @Test
  void shouldTakeWhatHasNoValueAndWhatHasNoName() {
    assertThat(Metadata.of("")).contains(new Metadata(Map.of()));
    assertThat(Metadata.of("is_secret, filename YQ==").flatMap(Metadata::fileName)).contains("a");
    assertThat(Metadata.of("is_secret").flatMap(Metadata::fileName)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",",
        "filename YQ==,",
        "filename YQ==,,x",
        "filename a b",
        "filename =",
        "filename 花見",
        "名前 YQ==",
        "filename /w==",
        "filename YQ==,filename Yg==",
        "filename\tYQ==",
        "filename YQ==\u0000"
      })
  void shouldRefuseWhatIsNotInThatForm(String header) {
    assertThat(Metadata.of(header)).isEmpty();
  }

  @Test
  void shouldRefuseWhatIsTooLong() {
    assertThat(Metadata.of("x".repeat(Metadata.MAX_LENGTH))).isPresent();
    assertThat(Metadata.of("x".repeat(Metadata.MAX_LENGTH + 1))).isEmpty();
  }

  @Test
  void shouldReadWhateverWasWrittenAndFailAtNothing() {
    Random random = new Random(26);
    for (int round = 0; round < 5_000; round++) {
      Map<String, ByteBuffer> values = new LinkedHashMap<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        byte[] value = new byte[random.nextInt(40)];
        random.nextBytes(value);
        values.put("key" + random.nextInt(9), ByteBuffer.wrap(value));
      }
      String header =
          values.entrySet().stream()
              .map(e -> e.getKey() + " " + Base64.getEncoder().encodeToString(e.getValue().array()))
              .collect(Collectors.joining(","));
      assertThat(Metadata.of(header)).as(header).contains(new Metadata(values));

      StringBuilder broken = new StringBuilder(header);
      broken.setCharAt(random.nextInt(header.length()), (char) random.nextInt(256));
      Metadata.of(broken.toString()).ifPresent(Metadata::fileName);
    }
  }
}
