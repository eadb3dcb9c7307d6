package io.kodama.feature.admin;

import io.kodama.core.rest.Problem;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.ExternalIdStore.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps application-supplied external ids to internal ids, which makes create requests idempotent.
 */
public final class ExternalIds {

  private static final int MAX_CHARS = 255;

  private final ExternalIdStore store;

  public ExternalIds(ExternalIdStore store) {
    this.store = store;
  }

  /** Returns the internal ids of the external ids that are already mapped. */
  Map<String, Long> known(Kind kind, Stream<@Nullable String> wanted) {
    return new HashMap<>( // a HashMap permits lookups with a null key
        store.find(kind, wanted.filter(Objects::nonNull).map(ExternalIds::checked).toList()));
  }

  /**
   * Binds new or planned entities to their external ids.
   *
   * @param outside returns the external id, or null if there is none
   * @param ours returns the internal id
   * @return the internal ids now in effect, by external id
   */
  <T> Map<String, Long> claim(
      Kind kind,
      Collection<T> made,
      Function<T, @Nullable String> outside,
      Function<T, Long> ours) {
    Map<String, Long> wanted = new LinkedHashMap<>();
    for (T one : made) {
      String id = outside.apply(one);
      if (id != null) {
        wanted.putIfAbsent(id, ours.apply(one));
      }
    }
    Map<String, Long> claimed = new HashMap<>(store.claim(kind, wanted));
    List<String> taken = wanted.keySet().stream().filter(id -> !claimed.containsKey(id)).toList();
    if (!taken.isEmpty()) {
      throw Problem.invalid("has another external_id already: that of " + taken.getFirst());
    }
    return claimed;
  }

  private static String checked(String id) {
    if (id.isBlank() || id.length() > MAX_CHARS || id.indexOf(0) >= 0) {
      throw Problem.invalid("external_id has 1 to " + MAX_CHARS + " characters");
    }
    return id;
  }
}
