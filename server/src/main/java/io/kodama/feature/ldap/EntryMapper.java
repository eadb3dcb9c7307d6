package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.Usernames;
import io.kodama.feature.ldap.SyncReport.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Interprets the attributes of entries, and reports those that are unusable. */
record EntryMapper(LdapConfig config, Instant now, Consumer<Problem> problems) {
  /** The longest login or identifier, in UTF-16 units. */
  static final int MAX_KEY_LENGTH = 256;

  /** The ACCOUNTDISABLE flag of Active Directory's userAccountControl. */
  private static final long ACCOUNT_DISABLED = 2;

  /** Active Directory counts time in units of 100 ns from this instant. */
  private static final Instant WINDOWS_EPOCH = Instant.parse("1601-01-01T00:00:00Z");

  /**
   * An administrator's lock in OpenLDAP. Other values result from wrong passwords, which anyone can
   * cause.
   */
  private static final String PERMANENT_LOCK = "000001010000Z";

  String[] userAttributes() {
    LdapConfig.Users users = config.users();
    Stream<String> account =
        Stream.of(
            config.idAttribute(),
            users.loginAttribute(),
            users.nameAttribute(),
            users.emailAttribute(),
            "cn",
            "userAccountControl",
            "accountExpires",
            "pwdAccountLockedTime",
            "pwdStartTime",
            "pwdEndTime",
            "nsAccountLock",
            "suspended",
            "uid");
    return Stream.concat(account, users.profileAttributes().values().stream())
        .toArray(String[]::new);
  }

  DirectoryUser user(Entry entry) {
    LdapConfig.Users users = config.users();
    String login = key(entry, users.loginAttribute(), text(entry, users.loginAttribute()));
    String name =
        Usernames.displayName(
            text(entry, users.nameAttribute()),
            Usernames.displayName(text(entry, "cn"), Usernames.displayName(login, "user")));
    List<String> addresses = values(entry, users.emailAttribute());
    String email =
        addresses.stream()
            .flatMap(address -> AccountRules.email(address).stream())
            .findFirst()
            .orElse(null);
    if (email == null && addresses.stream().anyMatch(address -> !address.isEmpty())) {
      problems.accept(new Problem(entry.getDN(), "The email address is invalid and was ignored."));
    }
    return new DirectoryUser(
        entry.getDN(),
        id(entry),
        login,
        name,
        email,
        isEnabled(entry),
        values(entry, "uid"),
        details(entry));
  }

  private Map<ProfileField, String> details(Entry entry) {
    Map<ProfileField, String> attributes = config.users().profileAttributes();
    return ProfileDetails.collect(
        field -> attributes.containsKey(field) ? text(entry, attributes.get(field)) : "");
  }

  /** Returns the entry's permanent identifier, or an empty string. */
  String id(Entry entry) {
    String attribute = config.idAttribute();
    return key(
        entry,
        attribute,
        hasBinaryId() && entry.hasAttribute(attribute)
            ? HexFormat.of().formatHex(entry.getAttributeValueBytes(attribute))
            : text(entry, attribute));
  }

  Filter idFilter(String id) {
    return hasBinaryId() && id.matches("\\p{XDigit}{32}")
        ? Filter.createEqualityFilter(config.idAttribute(), HexFormat.of().parseHex(id))
        : Filter.createEqualityFilter(config.idAttribute(), id);
  }

  static boolean isValidKey(String text) {
    return !text.isBlank()
        && text.length() <= MAX_KEY_LENGTH
        && text.chars().noneMatch(Character::isISOControl);
  }

  static String text(Entry entry, String attribute) {
    return values(entry, attribute).stream().findFirst().orElse("");
  }

  /**
   * Returns the values of an attribute. The one in the entry's DN is first, because a rename can
   * leave the old one behind.
   */
  private static List<String> values(Entry entry, String attribute) {
    List<String> values = DirectoryReader.values(entry, attribute);
    if (values.size() < 2) {
      return values;
    }
    try {
      RDN name = entry.getRDN();
      return name == null
          ? values
          : values.stream()
              .sorted(Comparator.comparing(value -> !name.hasAttributeValue(attribute, value)))
              .toList();
    } catch (LDAPException malformedDn) {
      return values;
    }
  }

  private static Optional<Instant> time(Entry entry, String attribute) {
    return Optional.ofNullable(entry.getAttributeValueAsDate(attribute)).map(Date::toInstant);
  }

  private boolean hasBinaryId() {
    return config.idAttribute().equalsIgnoreCase("objectGUID");
  }

  private String key(Entry entry, String attribute, String value) {
    if (isValidKey(value)) {
      return value;
    }
    problems.accept(
        new Problem(
            entry.getDN(),
            "Skipped, because the attribute %s is missing, unreadable or invalid."
                .formatted(attribute)));
    return "";
  }

  private boolean isEnabled(Entry entry) {
    long flags =
        Objects.requireNonNullElse(entry.getAttributeValueAsLong("userAccountControl"), 0L);
    long expires = Objects.requireNonNullElse(entry.getAttributeValueAsLong("accountExpires"), 0L);
    return (flags & ACCOUNT_DISABLED) == 0
        && (expires <= 0 || WINDOWS_EPOCH.plusSeconds(expires / 10_000_000).isAfter(now))
        && !text(entry, "pwdAccountLockedTime").equals(PERMANENT_LOCK)
        && time(entry, "pwdStartTime").filter(now::isBefore).isEmpty()
        && time(entry, "pwdEndTime").map(now::isBefore).orElse(true)
        && !text(entry, "suspended").equalsIgnoreCase("true")
        && !text(entry, "nsAccountLock").equalsIgnoreCase("true");
  }
}
