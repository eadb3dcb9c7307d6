package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.StatusChange;
import io.kodama.core.user.Usernames;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An account with its SCIM attributes, and the mapping from attributes to account fields.
 *
 * @param attributes without {@code id} and {@code active}; derived from the account unless it is
 *     managed
 * @param managed whether a SCIM client has written the account
 */
record ScimUser(
    UserId id,
    String username,
    ObjectNode attributes,
    boolean managed,
    Set<DeactivationSource> deactivatedBy,
    @Nullable Instant expiresAt,
    Instant createdAt,
    Instant modifiedAt) {

  boolean active() {
    return deactivatedBy.isEmpty();
  }

  /**
   * Returns the status without other parties' deactivations, which an update must neither end nor
   * adopt.
   */
  boolean activeAtProvider() {
    return !deactivatedBy.contains(DeactivationSource.SCIM);
  }

  ObjectNode toResource() {
    ObjectNode resource = ScimJson.resource("User", id.value(), createdAt).put("active", active());
    resource.setAll(attributes);
    resource.withObjectProperty("meta").put("lastModified", Timestamps.format(modifiedAt));
    if (resource.has(ScimSchema.ENTERPRISE.name())) {
      resource.withArrayProperty("schemas").add(ScimSchema.ENTERPRISE.name());
    }
    return resource;
  }

  String userName() {
    return attributes.path("userName").asText();
  }

  /** A username follows a change of {@code userName} only if it was derived from it. */
  boolean needsNewUsername(String newUserName) {
    return managed && isDerivedFrom(userName()) && !isDerivedFrom(newUserName);
  }

  private boolean isDerivedFrom(String login) {
    return username.matches("(?iu)" + Pattern.quote(Usernames.suggest(login)) + "(-\\d+)?");
  }

  /** Returns the account changes. Fields whose attributes did not change keep their local edits. */
  UserAdminStore.Update changesTo(JsonNode resource, Instant now) {
    boolean activate = resource.path("active").asBoolean(activeAtProvider());
    boolean expired = expiresAt != null && !expiresAt.isAfter(now);
    return new UserAdminStore.Update(
        displayName(resource).filter(name -> !name.equals(displayName(attributes).orElse(""))),
        Optional.of(email(resource))
            .filter(email -> !email.equals(email(attributes)) && (managed || !email.isEmpty())),
        Optional.empty(),
        activate == activeAtProvider() || (activate && expired)
            ? Optional.empty()
            : Optional.of(new StatusChange(DeactivationSource.SCIM, !activate)));
  }

  static Optional<String> displayName(JsonNode resource) {
    JsonNode name = resource.path("name");
    return Stream.of(
            resource.path("displayName").asText(),
            name.path("formatted").asText(),
            name.path("givenName").asText() + " " + name.path("familyName").asText())
        .map(text -> Usernames.displayName(text, ""))
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  /** Returns the primary address, else the work address, else the first. Empty if none is valid. */
  static String email(JsonNode resource) {
    return values(resource.path("emails"))
        .flatMap(email -> AccountRules.email(email).stream())
        .findFirst()
        .orElse("");
  }

  /** Returns the profile fields that have a value. */
  static Map<ProfileField, String> details(JsonNode resource) {
    return ProfileDetails.collect(
        field ->
            switch (field) {
              case JOB_TITLE -> resource.path("title").asText("");
              case DEPARTMENT ->
                  resource.path(ScimSchema.ENTERPRISE.name()).path("department").asText("");
              case PHONE ->
                  values(resource.path("phoneNumbers"))
                      .findFirst()
                      .orElse("")
                      .replaceFirst("^tel:", "");
            });
  }

  /** Returns the primary value of a list first, then the work values. Omits fax numbers. */
  private static Stream<String> values(JsonNode list) {
    return list.valueStream()
        .filter(item -> !item.path("type").asText().equalsIgnoreCase("fax"))
        .sorted(
            Comparator.comparing((JsonNode item) -> !item.path("primary").asBoolean())
                .thenComparing(item -> !item.path("type").asText().equalsIgnoreCase("work")))
        .map(item -> item.path("value").asText(""))
        .filter(value -> !value.isBlank());
  }
}
