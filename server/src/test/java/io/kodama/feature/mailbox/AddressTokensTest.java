package io.kodama.feature.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressTokensTest {

  @Test
  void shouldMaskTokenAtEveryOffsetAroundChunkBoundary(@TempDir Path folder) throws IOException {
    String address =
        AddressTokens.toAddress(
            "chat@example.test", AddressTokens.generate().toUpperCase(Locale.ROOT));
    for (int offset = (64 << 10) - 60; offset < (64 << 10) + 60; offset++) {
      String start = "é" + " ".repeat(offset);
      Path file =
          Files.writeString(folder.resolve("email"), start + address + " bob+news@example.test");

      AddressTokens.mask(file);

      assertThat(file)
          .hasContent(start + "chat+" + "0".repeat(24) + "@example.test bob+news@example.test");
    }
  }
}
