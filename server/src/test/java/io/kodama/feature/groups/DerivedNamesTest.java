package io.kodama.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.user.Usernames;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that any text yields valid names. */
class DerivedNamesTest {

  @Test
  void shouldDeriveValidNamesFromAnyText() {
    Random random = new Random(7643);
    int[] bounds = {0x80, 0x400, 0x3400, 0x20000};
    for (int i = 0; i < 3_000; i++) {
      int[] points =
          IntStream.generate(() -> random.nextInt(bounds[random.nextInt(4)]))
              .limit(random.nextInt(i % 10 == 0 ? 300 : 8))
              .toArray();
      String text = new String(points, 0, points.length);
      String handle = Group.suggestHandle(text);
      assertThat(AccountRules.newUsername(handle)).contains(handle);
      String username = Usernames.suggest(text);
      assertThat(AccountRules.newUsername(username).orElse("")).isEqualTo(username);
      assertThat(AccountRules.displayName(Usernames.displayName(text, "x"))).isPresent();
      assertThat(Group.cleanName(Group.cleanName(text))).isEqualTo(Group.cleanName(text));
    }
  }
}
