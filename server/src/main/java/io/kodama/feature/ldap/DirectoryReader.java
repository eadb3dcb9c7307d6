package io.kodama.feature.ldap;

import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResult;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.controls.SimplePagedResultsControl;
import io.kodama.feature.ldap.DirectoryException.Step;
import io.kodama.feature.ldap.GroupTree.ResolvedGroup;
import io.kodama.feature.ldap.SyncReport.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Searches the directory on one connection. A search returns all matches or fails, so that a
 * partial result is never mistaken for removals. Blocking.
 */
final class DirectoryReader {
  /**
   * Active Directory returns references to these partitions with every search of a whole domain.
   */
  private static final Pattern SYSTEM_PARTITION =
      Pattern.compile("(?i)/(CN=Configuration|CN=Schema|DC=DomainDnsZones|DC=ForestDnsZones),");

  private static final Pattern MEMBER_RANGE = Pattern.compile("(?i)member;range=\\d+-(\\d+|\\*)");

  private interface EntryHandler {
    void accept(Entry entry) throws LDAPException;
  }

  private final LDAPConnection connection;
  private final LdapConfig config;
  private final EntryMapper mapper;

  DirectoryReader(
      LDAPConnection connection, LdapConfig config, Instant now, Consumer<Problem> problems) {
    this.connection = connection;
    this.config = config;
    this.mapper = new EntryMapper(config, now, problems);
  }

  /** Parses a filter from the settings. User input is only ever a value in an equality filter. */
  static Filter parseFilter(String text) {
    try {
      return Filter.create(text);
    } catch (LDAPException e) {
      throw new IllegalArgumentException(e);
    }
  }

  List<DirectoryUser> users() throws DirectoryException {
    return searchUsers(parseFilter(config.users().filter()));
  }

  Optional<DirectoryUser> findById(String id) throws DirectoryException {
    return findUnique(mapper.idFilter(id));
  }

  /**
   * Finds a user by login, principal name or email address. The address comes last, because users
   * can often edit their own.
   */
  Optional<DirectoryUser> findByLogin(String login) throws DirectoryException {
    boolean activeDirectory = config.type() == LdapConfig.Type.AD;
    String name =
        activeDirectory ? login.replaceFirst("^[^\\\\]+\\\\(?=.)", "") : login; // DOMAIN\name
    Optional<DirectoryUser> user =
        findUnique(Filter.createEqualityFilter(config.users().loginAttribute(), name));
    if (user.isEmpty() && name.contains("@") && activeDirectory) {
      user = findUnique(Filter.createEqualityFilter("userPrincipalName", name));
    }
    if (user.isEmpty() && name.contains("@")) {
      user = findUnique(Filter.createEqualityFilter(config.users().emailAttribute(), name));
    }
    return user;
  }

  /**
   * Returns the groups to sync. Nested groups contribute their members even if the filter excludes
   * them.
   */
  List<ResolvedGroup> groups(List<DirectoryUser> users) throws DirectoryException {
    LdapConfig.Groups groups = config.groups().orElse(null);
    if (groups == null) {
      return List.of();
    }
    Filter filter = parseFilter(groups.filter());
    GroupTree tree = new GroupTree(users);
    Map<String, Entry> selected = new LinkedHashMap<>();
    search(
        Step.GROUPS,
        groups.baseDn(),
        filter,
        entry -> {
          String id = mapper.id(entry);
          if (!id.isEmpty() && selected.putIfAbsent(id, entry) != null) {
            mapper
                .problems()
                .accept(
                    new Problem(
                        entry.getDN(), "Skipped, because another group has the same identifier."));
          }
        },
        config.idAttribute(),
        "cn");
    search(
        Step.GROUPS,
        groups.baseDn(),
        Filter.createORFilter(filter, parseFilter(config.type().groupFilter)),
        entry -> tree.add(entry.getDN(), memberDns(entry), values(entry, "memberUid")),
        config.type() == LdapConfig.Type.AD ? memberRange(0) : "member",
        "uniqueMember",
        "memberUid");
    List<ResolvedGroup> resolved = new ArrayList<>();
    selected.forEach(
        (id, entry) ->
            resolved.add(
                new ResolvedGroup(id, EntryMapper.text(entry, "cn"), tree.members(entry.getDN()))));
    return resolved;
  }

  private Optional<DirectoryUser> findUnique(Filter condition) throws DirectoryException {
    List<DirectoryUser> found =
        searchUsers(Filter.createANDFilter(parseFilter(config.users().filter()), condition));
    // As in a sync, a disabled entry does not make an enabled one ambiguous.
    List<DirectoryUser> candidates =
        found.size() == 1 ? found : found.stream().filter(DirectoryUser::enabled).toList();
    return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
  }

  private List<DirectoryUser> searchUsers(Filter filter) throws DirectoryException {
    List<DirectoryUser> users = new ArrayList<>();
    search(
        Step.USERS,
        config.users().baseDn(),
        filter,
        entry -> users.add(mapper.user(entry)),
        mapper.userAttributes());
    return users;
  }

  /** Reads all pages of a search (RFC 2696). */
  private void search(
      Step step, String base, Filter filter, EntryHandler handler, String... attributes)
      throws DirectoryException {
    SearchRequest request = new SearchRequest(base, SearchScope.SUB, filter, attributes);
    ASN1OctetString cookie = new ASN1OctetString();
    try {
      do {
        request.setControls(new SimplePagedResultsControl(config.sync().pageSize(), cookie));
        SearchResult page = connection.search(request);
        for (Entry entry : page.getSearchEntries()) {
          handler.accept(entry);
        }
        page.getSearchReferences()
            .forEach(reference -> report(base, reference.getReferralURLs()[0]));
        SimplePagedResultsControl paging = SimplePagedResultsControl.get(page);
        cookie = paging == null ? new ASN1OctetString() : paging.getCookie();
      } while (cookie.getValueLength() > 0);
    } catch (LDAPException e) {
      throw DirectoryException.of(step, "search " + base, e);
    }
  }

  private void report(String base, String referral) {
    if (!SYSTEM_PARTITION.matcher(referral).find()) {
      mapper
          .problems()
          .accept(
              new Problem(
                  base,
                  "The referral to %s was not followed, so its entries are not synced."
                      .formatted(referral)));
    }
  }

  /**
   * Active Directory returns the members of a large group in ranges. The last range ends with an
   * asterisk.
   */
  private List<String> memberDns(Entry group) throws LDAPException {
    List<String> members = new ArrayList<>(values(group, "member"));
    Attribute range = findRange(group);
    while (range != null) {
      Collections.addAll(members, range.getValues());
      if (range.getName().endsWith("*")) {
        break;
      }
      Entry next = connection.getEntry(group.getDN(), memberRange(members.size()));
      if (next == null) {
        throw new LDAPException(
            new LDAPResult(
                -1,
                ResultCode.OTHER,
                group.getDN() + " was moved or deleted during the search",
                null,
                List.of(),
                List.of()));
      }
      range = findRange(next);
    }
    members.addAll(values(group, "uniqueMember"));
    return members;
  }

  private String memberRange(int first) {
    return "member;range=" + first + "-" + (first + config.sync().pageSize() - 1);
  }

  private static @Nullable Attribute findRange(Entry entry) {
    return entry.getAttributes().stream()
        .filter(
            attribute ->
                attribute.hasValue() && MEMBER_RANGE.matcher(attribute.getName()).matches())
        .findFirst()
        .orElse(null);
  }

  static List<String> values(Entry entry, String attribute) {
    return entry.hasAttribute(attribute) ? List.of(entry.getAttributeValues(attribute)) : List.of();
  }
}
