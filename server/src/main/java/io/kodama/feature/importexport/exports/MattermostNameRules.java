package io.kodama.feature.importexport.exports;

import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.platform.slack.EmojiNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The names that Mattermost accepts. One invalid name makes its whole import fail. */
final class MattermostNameRules {

  private static final Pattern USERNAME = Pattern.compile("[a-z0-9._-]{1,64}");
  private static final Set<String> RESERVED = Set.of("all", "channel", "matterbot", "system");
  private static final Pattern EMOJI = Pattern.compile("[a-zA-Z0-9_+-]{1,64}");
  private static final String ATOM = "[a-z0-9!#$%&'*+/=?^_`{|}~-]+";
  private static final Pattern EMAIL =
      Pattern.compile(ATOM + "(\\." + ATOM + ")*@" + ATOM + "(\\." + ATOM + ")*");
  private static final int MAX_EMAIL_LENGTH = 128;
  private static final int LIGHTEST_TONE = 0x1F3FB;
  private static final List<String> TONES =
      List.of("light", "medium_light", "medium", "medium_dark", "dark");

  private MattermostNameRules() {}

  /** Returns the username in lower case, or a name derived from the user id. */
  static String username(Account account) {
    String own = account.username().toLowerCase(Locale.ROOT);
    return USERNAME.matcher(own).matches() && !RESERVED.contains(own)
        ? own
        : "user-" + Long.toString(account.userId().value(), 36);
  }

  static Optional<String> email(String address) {
    return Optional.of(address.toLowerCase(Locale.ROOT))
        .filter(lower -> lower.length() <= MAX_EMAIL_LENGTH && EMAIL.matcher(lower).matches());
  }

  /** Returns whether a custom emoji can have this name. */
  static boolean isCustomEmoji(String name) {
    return EMOJI.matcher(name).matches() && EmojiNames.findEmoji(name).isEmpty();
  }

  /** Returns the emoji name of a reaction, or empty if it has none in Mattermost. */
  static Optional<String> reaction(String reaction) {
    int[] tones = reaction.codePoints().filter(Character::isEmojiModifier).distinct().toArray();
    Optional<String> name =
        tones.length == 1
            ? nameWithoutTone(reaction, Character.toString(tones[0]))
                .map(plain -> plain + "_" + TONES.get(tones[0] - LIGHTEST_TONE) + "_skin_tone")
            : EmojiNames.findName(reaction);
    return name.filter(EMOJI.asMatchPredicate());
  }

  /** An emoji that is text by default has a variation selector in place of its skin tone. */
  private static Optional<String> nameWithoutTone(String reaction, String tone) {
    return EmojiNames.findName(reaction.replace(tone, ""))
        .or(() -> EmojiNames.findName(reaction.replace(tone, "\uFE0F")));
  }
}
