package io.kodama.platform.slack;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds labels to mentions in rich text. Rich text has only IDs, while the {@code text} field of the
 * same message often has the names, as in {@code <!subteam^S1|@design>}.
 */
final class LabelledMentionResolver implements SlackMentionResolver {

  private static final Pattern MENTION =
      Pattern.compile("<(?:@|#|!subteam\\^)(\\w{1,32})\\|@?([^<>\n]{1,100})>");

  private final SlackMentionResolver delegate;
  private final Map<String, String> labels = new HashMap<>();

  LabelledMentionResolver(SlackMentionResolver delegate, String text) {
    this.delegate = delegate;
    if (text.indexOf('|') < 0) {
      return;
    }
    for (Matcher mention = MENTION.matcher(text); mention.find(); ) {
      labels.putIfAbsent(mention.group(1), mention.group(2));
    }
  }

  @Override
  public String user(String id, @Nullable String label) {
    return delegate.user(id, label == null ? labels.get(id) : label);
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return delegate.channel(id, label == null ? labels.get(id) : label);
  }

  @Override
  public String group(String id, @Nullable String label) {
    return delegate.group(id, label == null ? labels.get(id) : label);
  }

  @Override
  public String broadcast(String which) {
    return delegate.broadcast(which);
  }

  @Override
  public String emoji(String name) {
    return delegate.emoji(name);
  }

  @Override
  public String markdown(String text) {
    return delegate.markdown(text);
  }

  @Override
  public String finish(String markdown) {
    return delegate.finish(markdown);
  }
}
