package io.kodama.feature.polls;

import static io.kodama.app.api.ValidatingApiClient.authorization;
import static io.kodama.app.api.ValidatingApiClient.onBehalfOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.feature.signin.oidc.ExternalIdentityStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.PendingLink;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which credentials of a voter see and replace an anonymous vote. */
class AnonymousVotesIT {

  private static final String NEW_PASSWORD = "a password from a reset link";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser voter = api.registerUser();
  private final ApiUser bot = api.createBot("read", "write");
  private final RoomId room = api.createGroup(voter, bot);
  private final String poll = "/api/v1/rooms/" + room + "/messages/1";
  private final Map<String, String> session = authorization(voter.token());

  @BeforeEach
  void sendPoll() {
    Object options = Map.of("options", List.of("a", "b"), "anonymous", true);
    voter.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "?", "poll", options));
  }

  @Test
  void shouldShareAVoteOnlyWithTheSessionsOfTheVoter() {
    assertVotes(session, 1);
    String key = newKey();

    for (var other :
        List.of(
            onBehalfOf(key, voter),
            onBehalfOf(ApiFixture.CONFIGURED_KEY, voter),
            tokenFrom(key),
            tokenFrom(ApiFixture.CONFIGURED_KEY),
            tokenFrom(api.admin().token()))) {
      assertHidden(other);
    }
    voter.put(
        "/auth/password", Map.of("password", ApiFixture.PASSWORD, "new_password", NEW_PASSWORD));
    Map<String, String> phone = signIn(NEW_PASSWORD);
    assertThat(ownVote(phone)).isOne();
    assertVotes(phone, 0);
  }

  @Test
  void shouldLetAnApplicationReplaceOnlyTheVotesOfItsTokens() {
    String key = newKey();
    assertVotes(tokenFrom(key), 1);
    Map<String, String> nextPageView = tokenFrom(key);

    assertHidden(tokenFrom(ApiFixture.CONFIGURED_KEY));
    assertHidden(tokenFrom(api.admin().token()));
    assertThat(ownVote(onBehalfOf(key, voter))).isNegative();
    assertThat(ownVote(nextPageView)).isNegative();
    assertVotes(nextPageView, 1);
    assertVotes(onBehalfOf(key, voter), 0);
    assertThat(ownVote(session)).isZero();
    assertVotes(session, 1);
    assertHidden(nextPageView);
  }

  @Test
  void shouldHideEarlierVotesAfterAPasswordReset() {
    assertVotes(session, 1);

    assertHidden(resetPassword());
    assertHidden(signIn(NEW_PASSWORD));
  }

  @Test
  void shouldShareLaterVotesAfterAPasswordReset() {
    assertVotes(resetPassword(), 1);

    assertThat(ownVote(signIn(NEW_PASSWORD))).isOne();
  }

  @Test
  void shouldShareNoVoteAfterAnAdministratorLinksASecondSignInMethod() {
    ExternalIdentityStore identities = new ExternalIdentityStore(api.database);
    long id = voter.userId().value();
    Instant now = ApiFixture.now();
    identities.addPendingLink(
        voter.userId(), new PendingLink(id, "sso", voter.id(), null, now), Actor.OPERATOR, now);
    identities.claimPendingLink(
        new NewIdentity(id, "issuer", voter.id(), "sso", "label", null), Actor.OPERATOR, now);

    assertVotes(session, 1);
    assertHidden(signIn(ApiFixture.PASSWORD));
  }

  @Test
  void shouldHideAVoteFromTheNextTokenOfABot() {
    assertVotes(authorization(bot.token()), 1);

    assertHidden(
        authorization(api.admin().post("/admin/bots/" + bot.id() + "/token").text("token")));
  }

  @Test
  void shouldShowAVoteOfAnEarlierReleaseOnlyInSessions() {
    assertVotes(session, 1);
    api.database
        .write(
            Sql.parse(
                "/* unversioned */ UPDATE message_responses SET credential = DEFAULT, vote_scope = DEFAULT WHERE room_id = "
                    + room))
        .update();

    assertThat(ownVote(session)).isOne();
    assertHidden(onBehalfOf(ApiFixture.CONFIGURED_KEY, voter));
    assertHidden(resetPassword());
  }

  private void assertVotes(Map<String, String> credential, int option) {
    assertThat(vote(credential, option).status()).isEqualTo(204);
    assertThat(ownVote(credential)).isEqualTo(option);
    assertThat(read(credential).findValuesAsText("count")).containsExactlyInAnyOrder("0", "1");
  }

  /** Neither the poll nor the result of any attempt to vote depends on the stored choice. */
  private void assertHidden(Map<String, String> credential) {
    JsonNode before = read(credential);
    assertThat(ownVote(credential)).isNegative();
    assertThat(vote(credential).status()).isEqualTo(204);
    assertThat(vote(credential, 0).code()).isEqualTo("already_voted");
    assertThat(vote(credential, 1).code()).isEqualTo("already_voted");
    assertThat(read(credential)).isEqualTo(before);
  }

  private TestResponse vote(Map<String, String> credential, int... options) {
    return api.client.exchange("PUT", poll + "/vote", Map.of("options", options), credential);
  }

  private int ownVote(Map<String, String> credential) {
    return read(credential).required("poll").findValuesAsText("mine").indexOf("true");
  }

  private JsonNode read(Map<String, String> credential) {
    return api.client.exchange("GET", poll, null, credential).json();
  }

  private String newKey() {
    return api.createApiKey("key-" + api.newUsername(), Right.values());
  }

  private Map<String, String> tokenFrom(String issuer) {
    return authorization(api.withTokenFrom(issuer, voter).token());
  }

  private Map<String, String> signIn(String password) {
    return startSession("/auth/login", Map.of("username", voter.username(), "password", password));
  }

  private Map<String, String> resetPassword() {
    String code = api.admin().post("/admin/users/" + voter.id() + "/reset").text("code");
    return startSession("/auth/reset", Map.of("code", code, "password", NEW_PASSWORD));
  }

  private Map<String, String> startSession(String path, Object body) {
    return authorization(api.client.call(null, "POST", path, body).text("access_token"));
  }
}
