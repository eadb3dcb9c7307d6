package io.kodama.feature.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests invitation, registration and password reset emails. */
class EmailIT {

  private static final Pattern LINK =
      Pattern.compile("https://chat\\.example/(invite|reset)/(\\w+)");

  private final ApiFixture api = ApiFixture.shared();
  private final List<Email> sent = new CopyOnWriteArrayList<>();
  private final List<JobRunner> mailers = new ArrayList<>();

  @AfterEach
  void close() {
    mailers.forEach(JobRunner::close);
  }

  /** Starts a mailer, which processes the queue at once. Its clock is ahead by the given time. */
  private void startMailer(Duration ahead, MailTransport transport) {
    mailers.add(api.startMailer(transport, InstantSource.offset(InstantSource.system(), ahead)));
  }

  private MailTransport.Outcome accept(Email email) {
    sent.add(email);
    return new MailTransport.Outcome.Accepted();
  }

  private Email awaitEmailTo(String address) {
    return awaitEmailTo(address, Duration.ZERO);
  }

  private Email awaitEmailTo(String address, Duration ahead) {
    startMailer(ahead, this::accept);
    return await()
        .until(
            () -> sent.stream().filter(email -> email.to().equals(address)).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static String code(Email email) {
    Matcher link = LINK.matcher(email.text());
    assertThat(link.find()).as(email.text()).isTrue();
    return link.group(2);
  }

  private TestResponse postUnauthenticated(String path, Map<String, ?> body) {
    return api.client.call(null, "POST", path, body);
  }

  /** Assigns the user a unique email address and returns it. */
  private String assignEmailAddress(ApiUser person) {
    String address = person.username() + "@office.example";
    api.admin().patch("/admin/users/" + person.id(), Map.of("email", address));
    return address;
  }

  @Test
  void shouldSendResetLinkWithoutRevealingAccounts() {
    ApiUser ann = api.createUser();
    String address = assignEmailAddress(ann);

    TestResponse known =
        postUnauthenticated(
            "/auth/forgotten", Map.of("name", address.toUpperCase(Locale.ROOT), "language", "ja"));
    TestResponse unknown =
        postUnauthenticated("/auth/forgotten", Map.of("name", "nobody@office.example"));
    TestResponse nonsense = postUnauthenticated("/auth/forgotten", Map.of("name", " "));

    assertThat(List.of(known.status(), unknown.status(), nonsense.status())).containsOnly(204);
    Email email = awaitEmailTo(address);
    assertThat(email.text()).startsWith(ann.username() + "さん");
    TestResponse chosen =
        postUnauthenticated(
            "/auth/reset", Map.of("code", code(email), "password", "staple in the rain"));
    assertThat(chosen.json().at("/user/username").textValue()).isEqualTo(ann.username());
    assertThat(sent).extracting(Email::to).doesNotContain("nobody@office.example");
  }

  @Test
  void shouldEmailAdministratorResetLinkAndRetryAfterOutage() {
    ApiUser ann = api.createUser();
    String address = assignEmailAddress(ann);
    List<String> attempted = new CopyOnWriteArrayList<>();

    TestResponse created = api.admin().post("/admin/users/" + ann.id() + "/reset", "");

    assertThat(created.text("sent_to")).isEqualTo(address);
    startMailer(
        Duration.ZERO,
        email -> {
          attempted.add(email.to());
          return new MailTransport.Outcome.RetryLater("away");
        });
    await().until(() -> attempted.contains(address));
    assertThat(code(awaitEmailTo(address, Duration.ofHours(1)))).isNotEqualTo(created.text("code"));
  }

  @Test
  void shouldAssignInvitedAddressToNewAccount() {
    ApiUser ann = api.createUser();
    String name = api.newUsername();
    ann.patch("/users/me", Map.of("display_name", "evil.example/free"));

    TestResponse created =
        ann.post(
            "/invites/emails",
            Map.of("emails", List.of(name + "@office.example"), "expires_in", 86400));

    assertThat(created.status()).isEqualTo(201);
    assertThat(created.json().at("/invites/0").has("code")).isFalse();
    Email email = awaitEmailTo(name + "@office.example");
    assertThat(email.text()).doesNotContain("evil.example");
    Map<String, String> account =
        Map.of("username", name, "password", "staple in the rain", "invite", code(email));
    assertThat(postUnauthenticated("/auth/register", account).status()).isEqualTo(201);
    JsonNode person = api.admin().get("/admin/users?query=" + name).json().at("/users/0");
    assertThat(person.path("email").textValue()).isEqualTo(name + "@office.example");
  }

  @Test
  void shouldCreateNoSecondAccountFromAnInvitation() {
    String name = api.newUsername();
    String address = name + "@office.example";
    api.admin().post("/invites/emails", Map.of("emails", List.of(address)));
    var account =
        Map.of(
            "username",
            name,
            "password",
            ApiFixture.PASSWORD,
            "invite",
            code(awaitEmailTo(address)));
    ApiUser existing = api.createUser();
    api.updateUser(existing, "email", address);

    assertThat(postUnauthenticated("/auth/register", account).body()).contains("account_exists");
    api.updateUser(existing, "deactivated", true);
    assertThat(postUnauthenticated("/auth/register", account).status()).isEqualTo(201);
  }

  @Test
  void shouldReportUndeliverableInvitation() {
    String address = api.newUsername() + "@nowhere.example";

    TestResponse created = api.admin().post("/invites/emails", Map.of("emails", List.of(address)));
    startMailer(Duration.ZERO, _ -> new MailTransport.Outcome.Rejected("550 nobody here"));

    await()
        .untilAsserted(
            () ->
                assertThat(api.admin().get("/invites").json().get("invites"))
                    .filteredOn(
                        one ->
                            one.get("invite_id").equals(created.json().at("/invites/0/invite_id")))
                    .singleElement()
                    .satisfies(
                        one ->
                            assertThat(one.path("undeliverable").textValue())
                                .isEqualTo("550 nobody here")));
    assertThat(api.admin().get("/admin/audit").json().at("/entries"))
        .anySatisfy(
            entry -> {
              assertThat(entry.get("action").textValue()).isEqualTo("mail_refused");
              assertThat(entry.get("target").textValue()).isEqualTo(address);
            });
  }

  private static TeamOverrides restrictedToDomains(String... domains) {
    return new TeamOverrides(
        Optional.empty(),
        Optional.of(RegistrationPolicy.OPEN),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(List.of(domains)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void shouldRegisterUserWhoVerifiesAllowedDomain() {
    ValidatingApiClient server = api.serve(restrictedToDomains("company.example"));
    String name = api.newUsername();
    String address = name + "@Company.example";
    Map<String, String> account = Map.of("username", name, "password", "staple in the rain");
    assertThat(server.call(null, "GET", "/server").json().at("/email_domains/0").textValue())
        .isEqualTo("company.example");

    TestResponse unverified = server.call(null, "POST", "/auth/register", account);
    TestResponse requested =
        server.call(
            null, "POST", "/auth/register/email", Map.of("email", address, "language", "ja"));

    assertThat(unverified.code()).isEqualTo("registration_closed");
    assertThat(requested.status()).isEqualTo(204);
    String code = code(awaitEmailTo(address));
    JsonNode look = server.call(null, "GET", "/invites/" + code).json();
    assertThat(look.path("asked").booleanValue()).isTrue();
    assertThat(api.admin().get("/admin/users?query=" + name).json().get("users")).isEmpty();
    Map<String, String> proved =
        Map.of("username", name, "password", "staple in the rain", "invite", code);
    assertThat(server.call(null, "POST", "/auth/register", proved).status()).isEqualTo(201);
    JsonNode person = api.admin().get("/admin/users?query=" + name).json().at("/users/0");
    assertThat(person.path("email").textValue()).isEqualTo(address);
    Map<String, String> again =
        Map.of("username", api.newUsername(), "password", "staple in the rain", "invite", code);
    assertThat(server.call(null, "POST", "/auth/register", again).code())
        .isEqualTo("invite_invalid");
  }

  @Test
  void shouldRejectOtherDomainsAndNotRevealAccounts() {
    ValidatingApiClient server = api.serve(restrictedToDomains("office.example"));
    ApiUser ann = api.createUser();
    String address = assignEmailAddress(ann);

    for (String wrong : List.of("ann@office.example.evil.example", "x@evil.example", "x", "")) {
      Map<String, String> body = Map.of("email", wrong);
      assertThat(server.call(null, "POST", "/auth/register/email", body).status())
          .as(wrong)
          .isEqualTo(422);
    }
    TestResponse known =
        server.call(null, "POST", "/auth/register/email", Map.of("email", address));

    assertThat(known.status()).isEqualTo(204);
    assertThat(awaitEmailTo(address).text())
        .contains("/reset/")
        .startsWith("Hello " + ann.username());
    assertThat(postUnauthenticated("/auth/register/email", Map.of("email", address)).code())
        .as("with open registration")
        .isEqualTo("registration_closed");
  }

  @Test
  void shouldCheckTheDomainAgainWhenARegistrationLinkIsUsed() {
    String name = api.newUsername();
    String address = name + "@old.example";
    api.serve(restrictedToDomains("old.example"))
        .call(null, "POST", "/auth/register/email", Map.of("email", address));
    Map<String, String> account =
        Map.of(
            "username",
            name,
            "password",
            ApiFixture.PASSWORD,
            "invite",
            code(awaitEmailTo(address)));

    assertThat(
            api.serve(restrictedToDomains("new.example"))
                .call(null, "POST", "/auth/register", account)
                .status())
        .isEqualTo(403);
  }

  @Test
  void shouldCheckTheDomainAgainWhenAnAddressIsVerified() {
    ApiUser ann = api.registerUser();
    String address = ann.username() + "@outside.example";
    ann.put("/users/me/email", Map.of("email", address, "password", ApiFixture.PASSWORD));
    Map<String, String> code =
        Map.of("code", awaitEmailTo(address).text().replaceFirst("(?s).*verify=(\\w+).*", "$1"));
    ApiUser restricted = ann.withClient(api.serve(restrictedToDomains("office.example")));

    assertThat(restricted.post("/users/me/email/verify", code).status()).isEqualTo(422);
    assertThat(ann.get("/users/me/email").json().has("email")).isFalse();
    assertThat(ann.post("/users/me/email/verify", code).text("email")).isEqualTo(address);
  }

  @Test
  void shouldRevokeSelfRegistrationWhenPolicyChanges() {
    ValidatingApiClient server = api.serve(restrictedToDomains("rules.example"));
    String address = api.newUsername() + "@rules.example";
    server.call(null, "POST", "/auth/register/email", Map.of("email", address));
    String code = code(awaitEmailTo(address));

    TestResponse changed =
        api.admin().patch("/admin/settings", Map.of("email_domains", List.of("@Other.example ")));
    api.admin().patch("/admin/settings", Map.of("email_domains", List.of()));

    assertThat(changed.json().at("/email_domains/0").textValue()).isEqualTo("other.example");
    assertThat(server.call(null, "GET", "/invites/" + code).status()).isEqualTo(404);
    assertThat(api.admin().patch("/admin/settings", Map.of("email_domains", List.of("x"))).status())
        .isEqualTo(422);
  }

  private TestResponse invite(ApiUser by, int count) {
    String prefix = api.newUsername();
    List<String> emails =
        IntStream.range(0, count).mapToObj(i -> prefix + i + "@batch.example").toList();
    return by.post("/invites/emails", Map.of("emails", emails));
  }

  @Test
  void shouldSendAllInvitationsOrNoneWithinDailyLimit() {
    ApiUser ann = api.createUser();

    assertThat(invite(ann, 101).status()).isEqualTo(422);
    assertThat(invite(ann, 60).status()).isEqualTo(201);
    TestResponse rejected = invite(ann, 41);

    assertThat(rejected.status()).isEqualTo(429);
    assertThat(rejected.text("detail")).contains("No invitations were sent", "100");
    assertThat(ann.get("/invites").json().get("invites")).hasSize(60);
    assertThat(invite(ann, 40).status()).isEqualTo(201);
    assertThat(invite(ann, 1).status()).isEqualTo(429);
    startMailer(Duration.ZERO, this::accept);
    await()
        .until(
            () -> sent.stream().filter(one -> one.to().endsWith("@batch.example")).count() == 100);
  }
}
