package io.kodama.feature.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiClient;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.mail.Carrier;
import io.kodama.platform.mail.Letter;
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
class LettersIT {

  private static final Pattern LINK =
      Pattern.compile("https://chat\\.example/(invite|reset)/(\\w+)");

  private final ApiFixture api = ApiFixture.shared();
  private final List<Letter> sent = new CopyOnWriteArrayList<>();
  private final List<Mailer> mailers = new ArrayList<>();

  @AfterEach
  void close() {
    mailers.forEach(Mailer::close);
  }

  /** Starts a mailer, which processes the queue at once. Its clock is ahead by the given time. */
  private void startMailer(Duration ahead, Carrier carrier) {
    mailers.add(api.mailer(carrier, InstantSource.offset(InstantSource.system(), ahead)));
  }

  private Carrier.Outcome accept(Letter letter) {
    sent.add(letter);
    return new Carrier.Outcome.Taken();
  }

  private Letter letterTo(String address) {
    return letterTo(address, Duration.ZERO);
  }

  private Letter letterTo(String address, Duration ahead) {
    startMailer(ahead, this::accept);
    return await()
        .until(
            () -> sent.stream().filter(letter -> letter.to().equals(address)).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static String code(Letter letter) {
    Matcher link = LINK.matcher(letter.text());
    assertThat(link.find()).as(letter.text()).isTrue();
    return link.group(2);
  }

  private Reply open(String path, Map<String, ?> body) {
    return api.client.call(null, "POST", path, body);
  }

  /** Assigns the user a unique email address and returns it. */
  private String withAddress(Person person) {
    String address = person.username() + "@office.example";
    api.admin().patch("/admin/users/" + person.id(), Map.of("email", address));
    return address;
  }

  @Test
  void shouldLetWhoForgotChooseAnotherPasswordAndTellNobodyWhoHasAnAccount() {
    Person ann = api.person();
    String address = withAddress(ann);

    Reply known =
        open("/auth/forgotten", Map.of("name", address.toUpperCase(Locale.ROOT), "language", "ja"));
    Reply unknown = open("/auth/forgotten", Map.of("name", "nobody@office.example"));
    Reply nonsense = open("/auth/forgotten", Map.of("name", " "));

    assertThat(List.of(known.status(), unknown.status(), nonsense.status())).containsOnly(204);
    Letter letter = letterTo(address);
    assertThat(letter.text()).startsWith(ann.username() + "さん");
    Reply chosen =
        open("/auth/reset", Map.of("code", code(letter), "password", "staple in the rain"));
    assertThat(chosen.json().at("/user/username").textValue()).isEqualTo(ann.username());
    assertThat(sent).extracting(Letter::to).doesNotContain("nobody@office.example");
  }

  @Test
  void shouldSendAnAdministratorsLinkTooAndWaitForAMailServerThatIsAway() {
    Person ann = api.person();
    String address = withAddress(ann);
    List<String> attempted = new CopyOnWriteArrayList<>();

    Reply made = api.admin().post("/admin/users/" + ann.id() + "/reset", "");

    assertThat(made.text("sent_to")).isEqualTo(address);
    startMailer(
        Duration.ZERO,
        letter -> {
          attempted.add(letter.to());
          return new Carrier.Outcome.Later("away");
        });
    await().until(() -> attempted.contains(address));
    assertThat(code(letterTo(address, Duration.ofHours(1)))).isNotEqualTo(made.text("code"));
  }

  @Test
  void shouldInviteAnAddressWhichWhoComesThenHas() {
    Person ann = api.person();
    String name = api.newName();
    ann.patch("/users/me", Map.of("display_name", "evil.example/free"));

    Reply made =
        ann.post(
            "/invites/letters",
            Map.of("emails", List.of(name + "@office.example"), "expires_in", 86400));

    assertThat(made.status()).isEqualTo(201);
    assertThat(made.json().at("/invites/0").has("code")).isFalse();
    Letter letter = letterTo(name + "@office.example");
    assertThat(letter.text()).doesNotContain("evil.example");
    Map<String, String> account =
        Map.of("username", name, "password", "staple in the rain", "invite", code(letter));
    assertThat(open("/auth/register", account).status()).isEqualTo(201);
    JsonNode person = api.admin().get("/admin/users?query=" + name).json().at("/users/0");
    assertThat(person.path("email").textValue()).isEqualTo(name + "@office.example");
  }

  @Test
  void shouldSayWhoCannotBeReached() {
    String address = api.newName() + "@nowhere.example";

    Reply made = api.admin().post("/invites/letters", Map.of("emails", List.of(address)));
    startMailer(Duration.ZERO, _ -> new Carrier.Outcome.Refused("550 nobody here"));

    await()
        .untilAsserted(
            () ->
                assertThat(api.admin().get("/invites").json().get("invites"))
                    .filteredOn(
                        one -> one.get("invite_id").equals(made.json().at("/invites/0/invite_id")))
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

  private static TeamChoices onlyOf(String... domains) {
    return new TeamChoices(
        Optional.empty(),
        Optional.of(Registration.OPEN),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(List.of(domains)),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void shouldLetInWhoProvesAnAddressOfTheCompany() {
    ApiClient server = api.serve(onlyOf("company.example"));
    String name = api.newName();
    String address = name + "@Company.example";
    Map<String, String> account = Map.of("username", name, "password", "staple in the rain");
    assertThat(server.call(null, "GET", "/server").json().at("/email_domains/0").textValue())
        .isEqualTo("company.example");

    Reply unproved = server.call(null, "POST", "/auth/register", account);
    Reply asked =
        server.call(
            null, "POST", "/auth/register/letter", Map.of("email", address, "language", "ja"));

    assertThat(unproved.code()).isEqualTo("registration_closed");
    assertThat(asked.status()).isEqualTo(204);
    String code = code(letterTo(address));
    JsonNode look = server.call(null, "GET", "/invites/" + code).json();
    assertThat(look.path("asked").booleanValue()).isTrue();
    assertThat(api.admin().get("/admin/users?query=" + name).json().get("users")).isEmpty();
    Map<String, String> proved =
        Map.of("username", name, "password", "staple in the rain", "invite", code);
    assertThat(server.call(null, "POST", "/auth/register", proved).status()).isEqualTo(201);
    JsonNode person = api.admin().get("/admin/users?query=" + name).json().at("/users/0");
    assertThat(person.path("email").textValue()).isEqualTo(address);
    Map<String, String> again =
        Map.of("username", api.newName(), "password", "staple in the rain", "invite", code);
    assertThat(server.call(null, "POST", "/auth/register", again).code())
        .isEqualTo("invite_invalid");
  }

  @Test
  void shouldWriteToNobodyElseAndNotTellWhoHasAnAccount() {
    ApiClient server = api.serve(onlyOf("office.example"));
    Person ann = api.person();
    String address = withAddress(ann);

    for (String wrong : List.of("ann@office.example.evil.example", "x@evil.example", "x", "")) {
      Map<String, String> body = Map.of("email", wrong);
      assertThat(server.call(null, "POST", "/auth/register/letter", body).status())
          .as(wrong)
          .isEqualTo(422);
    }
    Reply known = server.call(null, "POST", "/auth/register/letter", Map.of("email", address));

    assertThat(known.status()).isEqualTo(204);
    assertThat(letterTo(address).text()).contains("/reset/").startsWith(ann.username());
    assertThat(open("/auth/register/letter", Map.of("email", address)).code())
        .as("where everybody may register")
        .isEqualTo("registration_closed");
  }

  @Test
  void shouldLetNobodyInByAnAddressOnceTheRulesAreOthers() {
    ApiClient server = api.serve(onlyOf("rules.example"));
    String address = api.newName() + "@rules.example";
    server.call(null, "POST", "/auth/register/letter", Map.of("email", address));
    String code = code(letterTo(address));

    Reply changed =
        api.admin().patch("/admin/settings", Map.of("email_domains", List.of("@Other.example ")));
    api.admin().patch("/admin/settings", Map.of("email_domains", List.of()));

    assertThat(changed.json().at("/email_domains/0").textValue()).isEqualTo("other.example");
    assertThat(server.call(null, "GET", "/invites/" + code).status()).isEqualTo(404);
    assertThat(api.admin().patch("/admin/settings", Map.of("email_domains", List.of("x"))).status())
        .isEqualTo(422);
  }

  private Reply invite(Person by, int count) {
    String prefix = api.newName();
    List<String> emails =
        IntStream.range(0, count).mapToObj(i -> prefix + i + "@batch.example").toList();
    return by.post("/invites/letters", Map.of("emails", emails));
  }

  @Test
  void shouldSendAllInvitationsOrNoneWithinTheDailyLimit() {
    Person ann = api.person();

    assertThat(invite(ann, 101).status()).isEqualTo(422);
    assertThat(invite(ann, 60).status()).isEqualTo(201);
    Reply refused = invite(ann, 41);

    assertThat(refused.status()).isEqualTo(429);
    assertThat(refused.text("detail")).contains("No invitations were sent", "100");
    assertThat(ann.get("/invites").json().get("invites")).hasSize(60);
    assertThat(invite(ann, 40).status()).isEqualTo(201);
    assertThat(invite(ann, 1).status()).isEqualTo(429);
    startMailer(Duration.ZERO, this::accept);
    await()
        .until(
            () -> sent.stream().filter(one -> one.to().endsWith("@batch.example")).count() == 100);
  }
}
