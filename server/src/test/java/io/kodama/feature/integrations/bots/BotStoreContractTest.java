package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageStoreContractTest;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.RevokedSession;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.BotStore.NewToken;
import io.kodama.feature.integrations.bots.BotStore.TokenOwner;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Contract for every store of bot accounts. Each test covers one rule. */
public abstract class BotStoreContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");
  private static final CallbackEndpoint ENDPOINT =
      new CallbackEndpoint("https://bot.example/", "whsec_AAAA");
  private static final Set<Right> READ_WRITE = EnumSet.of(Right.READ, Right.WRITE);
  private static final List<Command> COMMANDS =
      List.of(new Command("日報", "[日付]", null), new Command("deploy", null, "Brings it there"));

  /** The stores of one installation. */
  public interface Stores extends MessageStoreContractTest.Stores {

    BotStore bots();

    TokenStore tokens();

    ProfileStore profiles();
  }

  protected abstract Stores stores();

  private static TokenHash hash(UserId user, String of) {
    return new TokenHash(of + user);
  }

  private UserId add(Update bot) {
    UserId user = new UserId(stores().newId());
    NewUser account = new NewUser(user, "bot" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(user, "first"));
    assertThat(stores().bots().create(account, bot, token, Actor.OPERATOR)).isTrue();
    return user;
  }

  private static Update bot() {
    return new Update(null, ENDPOINT, READ_WRITE, COMMANDS);
  }

  @Test
  void shouldStoreAndUpdateBot() {
    UserId user = add(bot());

    Bot expected =
        new Bot(
            user,
            "bot" + user,
            "Bot",
            ENDPOINT,
            READ_WRITE,
            COMMANDS,
            NOW,
            null,
            Set.of(),
            BotProtocol.KODAMA,
            BotFeatures.DEFAULT);
    assertThat(stores().bots().find(user)).contains(expected);
    assertThat(stores().bots().list()).contains(expected);
    assertThat(stores().profiles().getProfile(user).bot()).isTrue();

    Set<BotGrant> grants = Set.of(BotGrant.ROOMS);
    Update change =
        new Update(
            "Other",
            null,
            EnumSet.of(Right.READ),
            List.of(),
            grants,
            BotProtocol.SLACK,
            BotFeatures.DEFAULT);
    assertThat(stores().bots().update(user, change, Actor.OPERATOR, NOW)).isTrue();
    assertThat(stores().bots().find(user))
        .contains(
            new Bot(
                user,
                "bot" + user,
                "Other",
                null,
                Set.of(Right.READ),
                List.of(),
                NOW,
                null,
                grants,
                BotProtocol.SLACK,
                BotFeatures.DEFAULT));
  }

  @Test
  void shouldRejectTakenUsername() {
    UserId user = add(bot());
    NewUser same = new NewUser(new UserId(stores().newId()), "BOT" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(user, "second"));

    assertThat(stores().bots().create(same, bot(), token, Actor.OPERATOR)).isFalse();
    assertThat(stores().bots().findByToken(token.hash())).isEmpty();
  }

  @Test
  void shouldResolveTokenUntilItIsRotated() {
    UserId user = add(bot());
    TokenOwner first = stores().bots().findByToken(hash(user, "first")).orElseThrow();
    assertThat(first.userId()).isEqualTo(user);
    assertThat(first.rights()).isEqualTo(READ_WRITE);

    NewToken next = new NewToken(stores().newId(), hash(user, "next"));
    assertThat(stores().bots().rotateToken(user, next, ENDPOINT, Actor.OPERATOR, NOW)).isTrue();

    assertThat(stores().bots().findByToken(hash(user, "first"))).isEmpty();
    assertThat(stores().bots().findByToken(next.hash()))
        .map(TokenOwner::tokenId)
        .contains(next.id());
    assertThat(stores().tokens().listRevokedSince(NOW))
        .extracting(RevokedSession::id)
        .contains(first.tokenId())
        .doesNotContain(next.id());
  }

  @Test
  void shouldListTheBotsOfARoom() {
    UserId user = add(bot());
    RoomId room = new RoomId(stores().newId());
    UserId ann = new UserId(stores().newId());
    stores().users().createAll(List.of(new NewUser(ann, "ann" + ann, "Ann", null, NOW)));
    stores().rooms().create(new NewRoom(room, RoomType.GROUP, "g", ann, List.of(), NOW));
    assertThat(stores().bots().listInRoom(room)).isEmpty();

    stores().rooms().putMember(room, user, Role.MEMBER, NOW);
    assertThat(stores().bots().listInRoom(room)).extracting(Bot::userId).containsExactly(user);

    stores().rooms().removeMember(room, user, NOW);
    assertThat(stores().bots().listInRoom(room)).isEmpty();
  }

  @Test
  void shouldReleaseUsernameOfDeletedBot() {
    UserId user = add(bot());

    assertThat(stores().bots().delete(user, Actor.OPERATOR, NOW)).isTrue();
    assertThat(stores().bots().delete(user, Actor.OPERATOR, NOW)).isFalse();

    assertThat(stores().bots().find(user)).isEmpty();
    assertThat(stores().bots().findByToken(hash(user, "first"))).isEmpty();
    assertThat(stores().users().find(user).orElseThrow().displayName()).isEqualTo("Bot");
    NewUser same = new NewUser(new UserId(stores().newId()), "bot" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(same.userId(), "first"));
    assertThat(stores().bots().create(same, bot(), token, Actor.OPERATOR)).isTrue();
  }
}
