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

class UploadMetadataTest {

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"花見の写真.jpg", "👩‍👩‍👧.png", "a b,c.txt", "", "\u0000"})
  void shouldParseFileNamesInAnyScript(String name) {
    String header = "filename " + base64(name) + ",filetype " + base64("image/jpeg");

    assertThat(UploadMetadata.parse(header).flatMap(UploadMetadata::fileName)).contains(name);
    assertThat(
            UploadMetadata.parse(header.replace("filename", "name"))
                .flatMap(UploadMetadata::fileName))
        .contains(name);
  }

  @Test
  void shouldAcceptKeyWithoutValueAndMissingFileName() {
    assertThat(UploadMetadata.parse("")).contains(new UploadMetadata(Map.of()));
    assertThat(UploadMetadata.parse("is_secret, filename YQ==").flatMap(UploadMetadata::fileName))
        .contains("a");
    assertThat(UploadMetadata.parse("is_secret").flatMap(UploadMetadata::fileName)).isEmpty();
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
  void shouldRejectMalformedHeader(String header) {
    assertThat(UploadMetadata.parse(header)).isEmpty();
  }

  @Test
  void shouldRejectOversizedHeader() {
    assertThat(UploadMetadata.parse("x".repeat(UploadMetadata.MAX_LENGTH))).isPresent();
    assertThat(UploadMetadata.parse("x".repeat(UploadMetadata.MAX_LENGTH + 1))).isEmpty();
  }

  @Test
  void shouldRoundTripRandomHeadersAndNeverThrow() {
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
      assertThat(UploadMetadata.parse(header)).as(header).contains(new UploadMetadata(values));

      StringBuilder broken = new StringBuilder(header);
      broken.setCharAt(random.nextInt(header.length()), (char) random.nextInt(256));
      UploadMetadata.parse(broken.toString()).ifPresent(UploadMetadata::fileName);
    }
  }
}
