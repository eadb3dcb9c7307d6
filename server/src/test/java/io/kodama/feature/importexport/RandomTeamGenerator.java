package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.Profile;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.Right;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.CustomEmojiService;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.imports.AccountDetails;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.rooms.RoomAdminStore;
import io.kodama.feature.users.UserErasure;
import io.kodama.model.Button;
import io.kodama.model.DraftBuilder;
import io.kodama.model.EmojiName;
import io.kodama.model.EventPublishers;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/** Fills an empty server with a random history that uses everything an export must preserve. */
final class RandomTeamGenerator {

  private static final List<String> NAMES =
      List.of("mei", "Jo", "ゆず", "system", "dot.", "former", "x".repeat(64), "hook", "bot");
  private static final List<String> WORDS =
      List.of(
          "hello",
          "**予定**",
          "🌸",
          "\n",
          "\r\n",
          "@all",
          "@nobody",
          "\uFDD0a\uFDD1b\uFDD1",
          ":+1:",
          "\"\\");
  private static final List<String> REACTIONS =
      List.of("yatta", "smile", "+1", "👍", "👍🏽", ":了解:", ":party:", "❤️");
  private static final List<String> FILES =
      List.of("log.jsonl", "kodama.jsonl", "users.json", "desktop.ini", "Thumbs.db", "予定 (1).txt");

  private final TestTeam team;
  private final CoreStores stores;
  private final Random random;
  private final List<UserId> users = new ArrayList<>();

  RandomTeamGenerator(TestTeam team, Random random) {
    this.team = team;
    this.stores = team.stores;
    this.random = random;
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> Optional<T> maybe(T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  void generate() throws IOException {
    NAMES.forEach(this::user);
    users.add(team.user("visitor", "", false));
    Instant end = Instant.parse("2999-06-30T15:00:00.500Z");
    team.restrict(users.getLast(), new AccountAccess(true, maybe(end).orElse(null)));
    team.restrict(team.user("intern", "", false), new AccountAccess(false, end));
    team.user("in-no-room", "", false);
    for (RoomType type : List.of(RoomType.CHANNEL, RoomType.GROUP, RoomType.GROUP)) {
      Collections.shuffle(users, random);
      List<UserId> members = new ArrayList<>(users.subList(0, 1 + random.nextInt(users.size())));
      String name = type == RoomType.GROUP && oneIn(3) ? null : any(List.of("計画", "general"));
      history(team.room(type, name, members), members, true);
    }
    RoomId direct = new RoomId(TestTeam.id());
    stores.rooms().getOrCreateDirect(direct, users.get(0), users.get(1), team.now());
    history(direct, new ArrayList<>(users.subList(0, 2)), false);
    RoomId empty = team.room(RoomType.CHANNEL, "empty", List.of(any(users)));
    new RoomAdminStore(stores.database()).setSlowMode(empty, 1 + random.nextInt(21_600));
    new RoomAdminStore(stores.database()).setMembersManage(empty, true);
    new SendingRuleStore(stores.database())
        .setBlockedWords(List.of("hello", "予定"), Actor.OPERATOR, team.now());
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB), "png", png);
    for (String name : List.of("party", "了解")) {
      new CustomEmojiService(new CustomEmojiStore(stores.database()), InstantSource.system())
          .put(new EmojiName(name), png.toByteArray(), team.account("mei").userId());
    }
    team.deactivate(team.account("Jo").userId());
    new UserErasure(stores.database())
        .delete(
            team.account(any(List.of("ゆず", "dot."))).userId(),
            List.of(),
            Actor.OPERATOR,
            team.now());
    stores.settings().update(settings(), Actor.OPERATOR, team.now());
  }

  private void user(String name) {
    boolean isBot = name.equals("bot") || name.equals("hook");
    String email = isBot || oneIn(3) ? "" : "User" + users.size() + "@team.example";
    UserId user = team.user(name, email, name.equals("mei") || (!isBot && oneIn(4)));
    users.add(user);
    if (isBot) {
      new ImportStore(stores.database())
          .updateAccountDetails(
              List.of(
                  new AccountDetails(
                      user,
                      null,
                      false,
                      AccountAccess.UNRESTRICTED,
                      true,
                      name.equals("bot"),
                      team.now())));
      List<BotStore.Command> commands = List.of(new BotStore.Command("deploy", "target", null));
      boolean writes = !oneIn(2);
      Set<Right> rights = writes ? Set.of(Right.READ, Right.WRITE) : Set.of(Right.READ);
      new BotStore(stores.database())
          .update(
              user,
              new BotStore.Update(
                  null,
                  null,
                  rights,
                  commands,
                  writes ? Set.of(BotGrant.ROOMS, BotGrant.POST_PUBLIC) : Set.of(),
                  writes ? BotProtocol.SLACK : BotProtocol.KODAMA,
                  writes
                      ? BotFeatures.fromJson("{\"events\": [], \"home_tab\": true}")
                      : BotFeatures.DEFAULT),
              Actor.OPERATOR,
              team.now());
    }
    Instant until = oneIn(2) ? null : Instant.parse("2999-01-01T00:00:00Z");
    Profile.WorkingHours hours =
        new Profile.WorkingHours(
            Set.of(DayOfWeek.MONDAY, any(List.of(DayOfWeek.FRIDAY, DayOfWeek.SUNDAY))),
            LocalTime.of(9, 30),
            LocalTime.of(random.nextInt(9), 0),
            ZoneId.of("Asia/Tokyo"));
    stores
        .profiles()
        .update(
            user,
            new ProfileStore.Update(
                null,
                maybe("よみ").orElse(null),
                maybe(new Profile.Status("🌴", "away", until)).orElse(null),
                maybe(hours).orElse(null),
                ProfileDetails.collect(
                    field -> user.value() % field.key().length() == 0 ? "" : "my " + field.key())));
    if (oneIn(2)) {
      stores.profiles().setAvatar(user, new ProfileStore.Avatar("p" + user, jpeg(), jpeg()));
    }
  }

  private ByteBuffer jpeg() {
    return ByteBuffer.allocate(6).putShort((short) 0xFFD8).putInt(random.nextInt()).flip();
  }

  private TeamOverrides settings() {
    return new TeamOverrides(
        Optional.of("花見"),
        maybe(any(List.of(TeamConfig.RegistrationPolicy.values()))),
        maybe(any(List.of(TeamConfig.PermittedUsers.values()))),
        maybe(any(List.of(TeamConfig.PermittedUsers.values()))),
        maybe(Duration.ofMinutes(5)),
        maybe(1L),
        maybe(36_500),
        maybe(any(List.of(TeamConfig.RoomOverridePolicy.values()))),
        maybe(List.of("team.example")),
        maybe(1L),
        maybe(1L),
        Optional.of(false));
  }

  private void history(RoomId room, List<UserId> members, boolean mayChange) {
    List<Message> sent = new ArrayList<>();
    for (int step = 0; step < 70 && !members.isEmpty(); step++) {
      UserId user = any(members);
      Message earlier = sent.isEmpty() ? null : any(sent);
      int action = earlier == null ? 0 : random.nextInt(mayChange ? 20 : 17);
      if (action < 9 || earlier == null) {
        sent.add(send(room, user, sent));
      } else if (action < 13) {
        team.change(earlier, user, new Change.React(any(REACTIONS), !oneIn(5)));
      } else if (action == 13) {
        team.change(earlier, user, new Change.Pin(!oneIn(4)));
      } else if (action == 14) {
        team.change(earlier, user, new Change.Delete());
      } else if (action < 17) {
        team.change(earlier, earlier.userId(), new Change.Edit(text(), null));
      } else if (action == 17) {
        stores.rooms().removeMember(room, user, team.now());
        members.remove(user);
      } else {
        UserId other = any(users);
        Role role = any(List.of(Role.ADMIN, Role.MEMBER));
        boolean hasRoles = !stores.rooms().find(room).orElseThrow().isGroupMessage();
        stores.rooms().putMember(room, other, hasRoles ? role : Role.MEMBER, team.now());
        members.remove(other);
        members.add(other);
      }
    }
    maybe(any(List.of(EventPublishers.values())))
        .ifPresent(from -> stores.rooms().setPublishers(room, from));
    maybe(OptionalInt.of(any(List.of(0, 30_000))))
        .ifPresent(
            days ->
                new PostgresRetentionStore(stores.database())
                    .setRetentionDays(room, days, Actor.OPERATOR, team.now()));
    if (mayChange && oneIn(3)) {
      new RoomAdminStore(stores.database()).setArchived(room, true, Actor.OPERATOR, team.now());
    }
  }

  private String text() {
    return "%s @%s %s".formatted(any(WORDS), any(NAMES), any(WORDS));
  }

  private @Nullable Long anySeq(List<Message> sent) {
    return sent.isEmpty() || !oneIn(3) ? null : any(sent).seq();
  }

  private Message send(RoomId room, UserId user, List<Message> sent) {
    List<FileId> files = new ArrayList<>();
    while (files.size() < 3 && oneIn(6)) {
      files.add(team.file(room, user, any(FILES), "{\"type\":\"kodama\"} " + random.nextInt()));
    }
    String type = !files.isEmpty() && oneIn(2) ? Message.FILE_TYPE : oneIn(8) ? "x.game" : "text";
    String content =
        switch (type) {
          case Message.FILE_TYPE -> "";
          case "text" -> oneIn(20) ? "🌸".repeat(8_000) : text();
          default -> any(List.of(" ", "{\"move\":1}", "x".repeat(20_000)));
        };
    return team.send(
        new DraftBuilder(room, user, content, team.now())
            .clientId(new UUID(random.nextLong(), random.nextLong()))
            .messageType(type)
            .placement(new Placement(anySeq(sent), anySeq(sent), oneIn(2), oneIn(6)))
            .fileIds(files)
            .buttons(
                oneIn(8)
                    ? List.of(
                        new Button("ok", "OK", Button.Style.PRIMARY), new Button("no", "No", null))
                    : List.of())
            .build());
  }
}
