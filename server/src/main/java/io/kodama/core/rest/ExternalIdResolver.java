package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.IdFields.Field;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.ExternalIdStore.Kind;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces each {@code external:ID} in a request with the Kodama ID of that user or room, so that
 * handlers see only Kodama IDs. Runs one query for all users and one for all rooms. Thread-safe and
 * blocking.
 */
record ExternalIdResolver(ExternalIdStore store) {

  private static final String SCHEME = "external";
  private static final String PREFIX = SCHEME + ":";

  /** Other callers than API keys and administrators get the errors of a malformed ID. */
  ApiRequest resolve(ApiRequest request) {
    Caller caller = request.caller();
    boolean isKeyForUser = caller instanceof Caller.Person user && user.application() != null;
    if (!(isKeyForUser || caller.isAdministrator()) || !mayHaveExternalIds(request)) {
      return request;
    }
    Map<Kind, Set<String>> wanted = collect(request);
    if (wanted.isEmpty()) {
      return request;
    }
    // Such a key can relay requests that users choose, who must not probe for external IDs.
    if (isKeyForUser && !caller.isBackend()) {
      throw ApiException.notAllowed(
          "To use external IDs on behalf of a user, an API key needs the manage right.");
    }
    Map<Kind, Map<String, Long>> known = new EnumMap<>(Kind.class);
    wanted.forEach((kind, ids) -> known.put(kind, find(kind, ids)));
    return IdFields.replace(
        request, (field, id) -> resolve(field, id, known.getOrDefault(field.kind(), Map.of())));
  }

  /** Returns the Kodama ID for the value of a header that names a user. */
  String resolveUser(String header, String value) {
    String id = IdFields.percentDecode(value, header);
    return id.startsWith(PREFIX)
        ? resolve(new Field(Kind.USER, header, false), id, find(Kind.USER, Set.of(externalId(id))))
        : value;
  }

  /** Spares most requests the parsing. The colon may be encoded. */
  private static boolean mayHaveExternalIds(ApiRequest request) {
    return Stream.concat(request.path().values().stream(), request.query().values().stream())
            .anyMatch(value -> value.contains(SCHEME))
        || request.body().toString(StandardCharsets.ISO_8859_1).contains('"' + SCHEME);
  }

  private static Map<Kind, Set<String>> collect(ApiRequest request) {
    Map<Kind, Set<String>> wanted = new EnumMap<>(Kind.class);
    IdFields.replace(
        request,
        (field, id) -> {
          if (id.startsWith(PREFIX)) {
            wanted.computeIfAbsent(field.kind(), _ -> new HashSet<>()).add(externalId(id));
          }
          return id;
        });
    return wanted;
  }

  private Map<String, Long> find(Kind kind, Set<String> externalIds) {
    List<String> storable = externalIds.stream().filter(ApiJson::isText).toList();
    return store.find(kind, storable);
  }

  private static String resolve(Field field, String id, Map<String, Long> known) {
    if (!id.startsWith(PREFIX)) {
      return id;
    }
    Long found = known.get(externalId(id));
    if (found == null) {
      throw ApiException.of(
          field.isInPath() ? Code.NOT_FOUND : Code.INVALID,
          "%s: no %s has the external ID %.255s"
              .formatted(field.name(), ApiJson.wireName(field.kind()), externalId(id)));
    }
    return found.toString();
  }

  private static String externalId(String id) {
    return id.substring(PREFIX.length());
  }
}
