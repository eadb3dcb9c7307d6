package io.kodama.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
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
}
