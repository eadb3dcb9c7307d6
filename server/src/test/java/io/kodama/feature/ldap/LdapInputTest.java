package io.kodama.feature.ldap;

import static io.kodama.feature.ldap.TestDirectory.BASE;
import static io.kodama.feature.ldap.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import io.kodama.InputMutator;
import io.kodama.SeededProperty;
import io.kodama.app.SettingsCatalog;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.ldap.SyncReport.Problem;
import io.kodama.platform.config.ConfigException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the interpretation of settings and entries, and the removal threshold. */
class LdapInputTest {
  private static LdapConfig config(Map<String, String> overrides) {
    Map<String, String> settings =
        new HashMap<>(Map.of("ldap.url", "ldaps://[::1]", "ldap.base-dn", BASE));
    settings.putAll(overrides);
    return SettingsCatalog.sources().flags(settings).load().get(LdapSettings.GROUP).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "ldap.url, https://localhost",
    "ldap.url, ldap://localhost/dc=test",
    "ldap.url, ldap://localhost:70000",
    "ldap.base-dn, ''",
    "ldap.base-dn, example.test",
    "ldap.users.filter, (uid=a",
    "ldap.users.login-attribute, uid)",
    "ldap.bind-dn, cn=no-password",
    "ldap.ca-file, missing.pem"
  })
  void shouldNameTheInvalidSetting(String key, String value) {
    assertThatThrownBy(() -> config(Map.of(key, value)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(key);
  }

  @Test
  void shouldNotPrintThePassword() {
    assertThat(config(Map.of("ldap.bind-dn", "cn=a", "ldap.bind-password", PASSWORD)).toString())
        .doesNotContain(PASSWORD);
  }

  @Test
  void shouldMapAnyEntryToStorableUserOrProblem() {
    LdapConfig config = config(Map.of());
    SeededProperty.check(
        random -> {
          List<Problem> problems = new ArrayList<>();
          EntryMapper mapper = new EntryMapper(config, Instant.EPOCH, problems::add);
          Entry entry = new Entry("cn=" + InputMutator.hostileText(random));
          for (String attribute : mapper.userAttributes()) {
            String text =
                random.nextBoolean()
                    ? InputMutator.hostileText(random)
                    : Long.toString(random.nextLong());
            entry.addAttribute(attribute, text.getBytes(StandardCharsets.UTF_8));
          }
          DirectoryUser user = mapper.user(entry);
          assertThat(AccountRules.displayName(user.displayName())).isPresent();
          assertThat(ApiJson.isText(user.id() + user.login() + user.email())).isTrue();
          assertThat(user.isComplete() || !problems.isEmpty()).isTrue();
          GroupTree tree = new GroupTree(List.of(user));
          tree.add(BASE, List.of(BASE, user.dn(), InputMutator.hostileText(random)), List.of());
          assertThat(tree.members(BASE)).containsExactly(user);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "pwdAccountLockedTime, 20260101000000Z, true",
    "nsAccountLock, TRUE, false",
    "accountExpires, 0, true",
    "accountExpires, 9223372036854775807, true",
    "userAccountControl, 66050, false"
  })
  void shouldRecognizeDisabledAccounts(String attribute, String value, boolean enabled) {
    assertThat(
            new EntryMapper(config(Map.of()), Instant.EPOCH, _ -> {})
                .user(new Entry(BASE, new Attribute(attribute, value)))
                .enabled())
        .isEqualTo(enabled);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, false", "1, 1, true", "5, 6, false", "6, 60, false", "6, 59, true"})
  void shouldStopAboveThreshold(int removed, int total, boolean stops) {
    assertThat(new RemovalThreshold(10).checkUsers(removed, total).isPresent()).isEqualTo(stops);
  }
}
