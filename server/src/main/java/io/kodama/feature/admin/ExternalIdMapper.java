package io.kodama.feature.admin;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.model.UserId;
import java.util.ArrayList;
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
record ExternalIdMapper(ExternalIdStore store) {

  private static final int MAX_LENGTH = 255;

  /** Returns the internal ids of the external ids that are already mapped. */
  Map<String, Long> findExisting(Kind kind, Stream<@Nullable String> requested) {
    return new HashMap<>( // a HashMap permits lookups with a null key
        store.find(
            kind, requested.filter(Objects::nonNull).map(ExternalIdMapper::validate).toList()));
  }

  /**
   * Binds new or planned entities to their external ids.
   *
   * @param toExternalId returns the external id, or null if there is none
   * @param toInternalId returns the internal id
   * @return the internal ids now in effect, by external id
   */
  <T> Map<String, Long> claim(
      Kind kind,
      Collection<T> entities,
      Function<T, @Nullable String> toExternalId,
      Function<T, Long> toInternalId) {
    Map<String, Long> requested = new LinkedHashMap<>();
    for (T entity : entities) {
      String id = toExternalId.apply(entity);
      if (id != null) {
        requested.putIfAbsent(id, toInternalId.apply(entity));
      }
    }
    Map<String, Long> claimed = new HashMap<>(store.claim(kind, requested));
    List<String> conflicts =
        requested.keySet().stream().filter(id -> !claimed.containsKey(id)).toList();
    if (!conflicts.isEmpty()) {
      throw ApiException.invalid(
          "external_id "
              + conflicts.getFirst()
              + " cannot be assigned: the user or room already has a different external_id");
    }
    return claimed;
  }

  private static String validate(String id) {
    if (id.isBlank() || id.length() > MAX_LENGTH || id.indexOf(0) >= 0) {
      throw ApiException.invalid("external_id must have 1 to " + MAX_LENGTH + " characters");
    }
    return id;
  }

  /** Returns the users with these external IDs, in order, or throws 422 if one is unknown. */
  List<UserId> requireUsers(List<@Nullable String> requested, String field) {
    Map<String, Long> known = findExisting(Kind.USER, requested.stream());
    List<UserId> users = new ArrayList<>(requested.size());
    for (String externalId : requested) {
      Long id = known.get(RequestFields.required(externalId, field));
      if (id == null) {
        throw ApiException.invalid(
            "%s contains %s, which no user has. Create the user first."
                .formatted(field, externalId));
      }
      users.add(new UserId(id));
    }
    return users;
  }
}
