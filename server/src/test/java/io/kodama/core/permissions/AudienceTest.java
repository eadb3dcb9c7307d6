package io.kodama.core.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AudienceTest {
  @Test
  void shouldParseListsOfIdsAndRejectAnyOtherCharacter() {
    Random random = new Random(1);
    for (int run = 0; run < 500; run++) {
      Set<Long> ids =
          random.longs(random.nextInt(1, 101), 1, 1L << 53).boxed().collect(Collectors.toSet());
      String text = "groups:" + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
      String damaged =
          new StringBuilder(text)
              .insert(random.nextInt(text.length()), (char) random.nextInt(':', 127))
              .toString();

      assertThat(Audience.parse(text)).isEqualTo(new Audience(false, true, ids));
      assertThatIllegalArgumentException().as(damaged).isThrownBy(() -> Audience.parse(damaged));
    }
  }

  @Test
  void shouldRejectEmptyAndOverlongLists() {
    for (String text : List.of("", "groups:", "groups:1,", "groups:1" + ",1".repeat(100))) {
      assertThatIllegalArgumentException().as(text).isThrownBy(() -> Audience.parse(text));
    }
  }
}
