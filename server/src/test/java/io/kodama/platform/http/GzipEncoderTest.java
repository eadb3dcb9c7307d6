package io.kodama.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipEncoderTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_400, 100_000})
  void shouldEncodeCompressibleAndRandomData(int length) throws IOException {
    byte[] random = new byte[length];
    new Random(length).nextBytes(random);

    for (byte[] data : List.of(random, new byte[length])) {
      try (var decoder = new GZIPInputStream(new ByteArrayInputStream(GzipEncoder.encode(data)))) {
        assertThat(decoder.readAllBytes()).isEqualTo(data);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 16_384, 16_385, 100_000})
  void shouldReplaceTheTail(int length) throws IOException {
    byte[] data = new byte[length];
    new Random(length).nextBytes(data);
    BodyBuffer text = new BodyBuffer();
    text.write(data);

    byte[] longer =
        GzipEncoder.replaceTail(GzipEncoder.encode(text, 3), 3, new byte[] {1, -2, 3, 4});
    byte[] shorter = GzipEncoder.replaceTail(longer, 4, new byte[1]);

    byte[] expected = Arrays.copyOf(Arrays.copyOf(data, length - 3), length - 2);
    try (var decoder = new GZIPInputStream(new ByteArrayInputStream(shorter))) {
      assertThat(decoder.readAllBytes()).isEqualTo(expected);
    }
  }
}
