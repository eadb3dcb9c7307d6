package io.kodama.feature.signin.passkey;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.webauthn4j.converter.util.ObjectConverter;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.exc.StreamConstraintsException;

class PasskeyParsersTest {
  private final ObjectConverter converter = PasskeyParsers.converter();

  @Test
  void shouldLimitJson() {
    for (String json : List.of("[".repeat(40), "[" + "{},".repeat(5_000))) {
      assertThatThrownBy(() -> converter.getJsonMapper().readTree(json))
          .isInstanceOf(StreamConstraintsException.class);
    }
  }

  @Test
  void shouldLimitCbor() {
    // 9f starts an array, and a0 is an empty map.
    for (String hex : List.of("9f".repeat(40), "9f" + "a0".repeat(5_000))) {
      assertThatThrownBy(() -> converter.getCborMapper().readTree(HexFormat.of().parseHex(hex)))
          .isInstanceOf(StreamConstraintsException.class);
    }
  }
}
