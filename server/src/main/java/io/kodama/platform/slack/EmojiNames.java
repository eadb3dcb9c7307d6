package io.kodama.platform.slack;

import io.kodama.model.ReactionText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.fellbaum.jemoji.Emoji;
import net.fellbaum.jemoji.EmojiManager;

/** Maps between emoji and their short names in Slack, Mattermost and GitHub. Thread-safe. */
public final class EmojiNames {

  /** In characters. The longest name with two skin tones has about 80. */
  private static final int MAX_LENGTH = 200;

  /** Slack numbers the five skin tones from 2 to 6. */
  private static final Pattern SLACK_TONES = Pattern.compile("::skin-tone-([2-6])(?:-([2-6]))?$");

  private static final List<String> TONES =
      List.of("light", "medium_light", "medium", "medium_dark", "dark");
  private static final Pattern MATTERMOST_TONES =
      Pattern.compile(
          "_(%1$s)_skin_tone(?:_(%1$s)_skin_tone)?$".formatted(String.join("|", TONES)));

  private static final Pattern MODIFIER = Pattern.compile("\\p{IsEmoji_Modifier}");
  private static final int FIRST_TONE_NUMBER = 2;
  private static final int FIRST_TONE_MODIFIER = 0x1F3FB;
  private static final String EMOJI_STYLE = "\uFE0F";

  private EmojiNames() {}

  /**
   * Returns the emoji with this name. An emoji that takes no skin tone is returned without one.
   *
   * @param name without the enclosing colons; may end in a skin tone, as in {@code +1::skin-tone-2}
   *     (Slack) or {@code +1_light_skin_tone} (Mattermost)
   */
  public static Optional<String> findEmoji(String name) {
    if (name.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    return findWithSkinTone(name).or(() -> lookUp(name));
  }

  private static Optional<String> lookUp(String name) {
    return name.isBlank()
        ? Optional.empty()
        : EmojiManager.getBySlackAlias(name)
            .or(() -> EmojiManager.getByGithubAlias(name))
            .map(Emoji::getEmoji);
  }

  private static Optional<String> findWithSkinTone(String name) {
    Matcher slack = SLACK_TONES.matcher(name);
    if (slack.find()) {
      int first = Integer.parseInt(slack.group(1)) - FIRST_TONE_NUMBER;
      int second =
          slack.group(2) == null ? first : Integer.parseInt(slack.group(2)) - FIRST_TONE_NUMBER;
      return findWithSkinTone(name.substring(0, slack.start()), first, second);
    }
    Matcher mattermost = MATTERMOST_TONES.matcher(name);
    if (mattermost.find()) {
      int first = TONES.indexOf(mattermost.group(1));
      int second = mattermost.group(2) == null ? first : TONES.indexOf(mattermost.group(2));
      return findWithSkinTone(name.substring(0, mattermost.start()), first, second);
    }
    return Optional.empty();
  }

  /** Tones count from 0. The second one is that of the second person, if the emoji has two. */
  private static Optional<String> findWithSkinTone(String base, int first, int second) {
    Optional<String> plain = lookUp(base);
    if (plain.isEmpty() || !Character.isEmojiModifierBase(plain.get().codePointAt(0))) {
      return plain;
    }
    Optional<String> single = withTone(plain.get(), first);
    return first == second && single.isPresent()
        ? single
        : findWithTwoTones(base, first, second).or(() -> single).or(() -> plain);
  }

  /** The modifier follows the first code point, before a gender or a profession. */
  private static Optional<String> withTone(String emoji, int tone) {
    int end = emoji.offsetByCodePoints(0, 1);
    String rest = emoji.substring(emoji.startsWith(EMOJI_STYLE, end) ? end + 1 : end);
    String toned = emoji.substring(0, end) + Character.toString(FIRST_TONE_MODIFIER + tone) + rest;
    return Optional.of(toned).filter(EmojiManager::isEmoji);
  }

  /**
   * Finds an emoji of two people by its modifiers among all toned variants of a name, because
   * jemoji has some variants under the number of another tone.
   */
  private static Optional<String> findWithTwoTones(String base, int first, int second) {
    List<Integer> modifiers = List.of(FIRST_TONE_MODIFIER + first, FIRST_TONE_MODIFIER + second);
    for (int a = FIRST_TONE_NUMBER; a < FIRST_TONE_NUMBER + TONES.size(); a++) {
      for (int b = FIRST_TONE_NUMBER; b < FIRST_TONE_NUMBER + TONES.size(); b++) {
        String variant = lookUp(base + "::skin-tone-" + a + (a == b ? "" : "-" + b)).orElse("");
        if (variant
            .codePoints()
            .filter(Character::isEmojiModifier)
            .boxed()
            .toList()
            .equals(modifiers)) {
          return Optional.of(variant);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the name of an emoji, or of a custom emoji that is written between colons. */
  public static Optional<String> findName(String emoji) {
    return emoji.startsWith(":") && emoji.endsWith(":") && emoji.length() > 2
        ? Optional.of(emoji.substring(1, emoji.length() - 1))
        : EmojiManager.getEmoji(emoji)
            .flatMap(known -> known.getGithubAliases().stream().findFirst())
            .map(alias -> alias.replace(":", ""));
  }

  /** Returns Slack's name of a reaction, without colons. A word is returned as it is. */
  public static String toSlackName(String reaction) {
    return findSlackName(reaction).or(() -> findName(reaction)).orElse(reaction);
  }

  /** Returns a name that {@link #findEmoji} maps back to exactly this emoji. */
  static Optional<String> findSlackName(String emoji) {
    String tones =
        emoji
            .codePoints()
            .filter(Character::isEmojiModifier)
            .distinct()
            .mapToObj(tone -> "-" + (tone - FIRST_TONE_MODIFIER + FIRST_TONE_NUMBER))
            .collect(Collectors.joining());
    String plain = ReactionText.emoji(MODIFIER.matcher(emoji).replaceAll("")).orElse(emoji);
    return Stream.of(plain, emoji)
        .flatMap(form -> EmojiManager.getEmoji(form).stream())
        .flatMap(known -> known.getSlackAliases().stream())
        .map(alias -> alias.substring(1, alias.indexOf(':', 1)))
        .map(name -> tones.isEmpty() ? name : name + "::skin-tone" + tones)
        .filter(name -> findEmoji(name).equals(Optional.of(emoji)))
        .findFirst();
  }

  /** Returns the emoji with this name, or the name between colons for a custom emoji. */
  public static String toText(String name) {
    return findEmoji(name).orElse(":" + name + ":");
  }
}
