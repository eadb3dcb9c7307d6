package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageStoreContractTest;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.RevokedSignIn;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Change;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.BotStore.Holder;
import io.kodama.feature.integrations.bots.BotStore.NewToken;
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
  private static final Program PROGRAM = new Program("https://bot.example/", "whsec_AAAA");
  private static final Set<Right> BOTH = EnumSet.of(Right.READ, Right.WRITE);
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

  private UserId add(Change bot) {
    UserId user = new UserId(stores().newId());
    NewUser account = new NewUser(user, "bot" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(user, "first"));
    assertThat(stores().bots().add(account, bot, token, Actor.OPERATOR)).isTrue();
    return user;
  }

  private static Change bot() {
    return new Change(null, PROGRAM, BOTH, COMMANDS);
  }

  @Test
  void shouldKeepWhatABotIs() {
    UserId user = add(bot());

    Bot expected = new Bot(user, "bot" + user, "Bot", PROGRAM, BOTH, COMMANDS, NOW, null);
    assertThat(stores().bots().find(user)).contains(expected);
    assertThat(stores().bots().list()).contains(expected);
    assertThat(stores().profiles().profile(user).bot()).isTrue();

    Change change = new Change("Other", null, EnumSet.of(Right.READ), List.of());
    assertThat(stores().bots().change(user, change, Actor.OPERATOR, NOW)).isTrue();
    assertThat(stores().bots().find(user))
        .contains(
            new Bot(user, "bot" + user, "Other", null, Set.of(Right.READ), List.of(), NOW, null));
  }

  @Test
  void shouldTakeNoNameThatSomebodyHas() {
    UserId user = add(bot());
    NewUser same = new NewUser(new UserId(stores().newId()), "BOT" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(user, "second"));

    assertThat(stores().bots().add(same, bot(), token, Actor.OPERATOR)).isFalse();
    assertThat(stores().bots().holder(token.hash())).isEmpty();
  }

  @Test
  void shouldKnowWhoseTokenItIsUntilThereIsAnother() {
    UserId user = add(bot());
    Holder first = stores().bots().holder(hash(user, "first")).orElseThrow();
    assertThat(first.userId()).isEqualTo(user);
    assertThat(first.rights()).isEqualTo(BOTH);

    NewToken next = new NewToken(stores().newId(), hash(user, "next"));
    assertThat(stores().bots().renew(user, next, PROGRAM, Actor.OPERATOR, NOW)).isTrue();

    assertThat(stores().bots().holder(hash(user, "first"))).isEmpty();
    assertThat(stores().bots().holder(next.hash())).map(Holder::tokenId).contains(next.id());
    assertThat(stores().tokens().revokedSince(NOW))
        .extracting(RevokedSignIn::id)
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
    assertThat(stores().bots().in(room)).isEmpty();

    stores().rooms().putMember(room, user, Role.MEMBER, NOW);
    assertThat(stores().bots().in(room)).extracting(Bot::userId).containsExactly(user);

    stores().rooms().removeMember(room, user, NOW);
    assertThat(stores().bots().in(room)).isEmpty();
  }

  @Test
  void shouldFreeTheNameOfABotThatIsGone() {
    UserId user = add(bot());

    assertThat(stores().bots().remove(user, Actor.OPERATOR, NOW)).isTrue();
    assertThat(stores().bots().remove(user, Actor.OPERATOR, NOW)).isFalse();

    assertThat(stores().bots().find(user)).isEmpty();
    assertThat(stores().bots().holder(hash(user, "first"))).isEmpty();
    assertThat(stores().users().find(user).orElseThrow().displayName()).isEqualTo("Bot");
    NewUser same = new NewUser(new UserId(stores().newId()), "bot" + user, "Bot", null, NOW);
    NewToken token = new NewToken(stores().newId(), hash(same.userId(), "first"));
    assertThat(stores().bots().add(same, bot(), token, Actor.OPERATOR)).isTrue();
  }
}
