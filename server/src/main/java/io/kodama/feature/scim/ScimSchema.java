package io.kodama.feature.scim;

import java.util.List;
import java.util.stream.Stream;

/**
 * The attributes that the server stores (RFC 7643, 4). All others, such as the password, are
 * ignored.
 */
final class ScimSchema {

  static final String CORE = "urn:ietf:params:scim:schemas:core:2.0:";

  static final ScimAttribute ENTERPRISE =
      complex(
          "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User",
          "employeeNumber costCenter organization division department",
          complex("manager", "value displayName"));

  static final ScimAttribute USER =
      complex(
          CORE + "User",
          "id externalId userName displayName nickName title userType preferredLanguage locale timezone",
          flag("active"),
          complex(
              "name", "formatted familyName givenName middleName honorificPrefix honorificSuffix"),
          list("emails", "value display type", flag("primary")),
          list("phoneNumbers", "value display type", flag("primary")),
          list(
              "addresses",
              "formatted streetAddress locality region postalCode country type",
              flag("primary")),
          ENTERPRISE);

  static final ScimAttribute GROUP =
      complex(CORE + "Group", "id externalId displayName", list("members", "value"));

  private ScimSchema() {}

  /**
   * @param strings the names of the string sub-attributes, separated by spaces
   */
  private static ScimAttribute complex(String name, String strings, ScimAttribute... others) {
    Stream<ScimAttribute> texts =
        Stream.of(strings.split(" "))
            .map(text -> new ScimAttribute(text, ScimAttribute.Type.STRING, false, List.of()));
    return new ScimAttribute(
        name, ScimAttribute.Type.COMPLEX, false, Stream.concat(texts, Stream.of(others)).toList());
  }

  private static ScimAttribute list(String name, String strings, ScimAttribute... others) {
    return new ScimAttribute(
        name, ScimAttribute.Type.COMPLEX, true, complex(name, strings, others).children());
  }

  private static ScimAttribute flag(String name) {
    return new ScimAttribute(name, ScimAttribute.Type.BOOLEAN, false, List.of());
  }
}
