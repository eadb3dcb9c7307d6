package io.kodama.bench.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.http.AdminApi;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.NewUser;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.User;
import io.kodama.client.http.UserToken;
import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import io.kodama.local.LocalCluster;
import io.kodama.local.Repository;
import io.kodama.local.ServerProgram;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds an API node to a cluster of 0.3.0, which knows nothing of its caches, and stops Redis. The
 * new node's first read after each change through an old node must show that change.
 */
@Tag("long")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class PreviousReleaseCoherenceIT {

  private static final String KEY = "kdm_" + "0123456789abcdef".repeat(2);

  @Test
  void shouldServeTheChangesOfAnOldNodeAtOnce(@TempDir Path folder) throws IOException {
    try (LocalCluster cluster =
            LocalCluster.temporary(folder, release(), 1, 1, Map.of("api-key", KEY));
        KodamaProcess node =
            new KodamaProcess(
                "api-new",
                "api",
                folder.resolve("api-new"),
                ServerProgram.jar(Path.of("../server/target/kodama.jar")),
                ClusterComponent.freePort(),
                "384m",
                List.of(
                    "--config=" + folder.resolve("kodama.yaml"),
                    "--roles=api",
                    "--db.user=" + cluster.postgres().user(), // the owner, who may migrate
                    "--server.name=api-new",
                    "--files.dir=" + folder.resolve("new-files")))) {
      cluster.up();
      node.start();
      KodamaApi old = KodamaApi.at(URI.create(cluster.apiUrls().getFirst()));
      AdminApi admin = old.as(KEY).admin();
      List<String> ids =
          admin
              .createUsers(
                  List.of(new NewUser("author", "Author"), new NewUser("reader", "Reader")))
              .stream()
              .map(User::userId)
              .toList();
      List<UserToken> tokens = admin.createTokens(ids, null);
      KodamaApi author = old.as(tokens.getFirst().accessToken());
      KodamaApi reader =
          KodamaApi.at(URI.create(node.url().orElseThrow())).as(tokens.getLast().accessToken());
      List<Consumer<String>> changes =
          List.of(
              room -> author.posts().edit(room, 1, "public", null),
              room -> author.posts().delete(room, 1),
              room -> author.removeMember(room, ids.getLast()),
              room -> author.moderation().ban(room, ids.getLast(), null),
              author::deleteRoom,
              _ -> admin.removePerson(ids.getFirst(), true));
      List<String> rooms =
          changes.stream().map(_ -> author.createGroup("Plans", ids).roomId()).toList();
      for (String room : rooms) {
        author.send(room, UUID.randomUUID(), "secret");
        await().until(() -> author.room(room).lastSeq() == 1);
      }
      cluster.redis().stop();

      for (int i = 0; i < changes.size(); i++) {
        assertThat(read(reader, rooms.get(i))).containsExactly("secret", "secret");
        changes.get(i).accept(rooms.get(i));
        assertThat(read(reader, rooms.get(i))).as("change %d", i).doesNotContain("secret");
      }
    }
  }

  /** Returns the texts in the room list and in the history. */
  private static List<String> read(KodamaApi reader, String room) {
    List<String> texts = new ArrayList<>();
    reader.rooms(null, null).rooms().stream()
        .filter(listed -> listed.roomId().equals(room))
        .forEach(listed -> texts.add(listed.lastMessage().content()));
    try {
      reader
          .messages(room, null, null, null)
          .messages()
          .forEach(message -> texts.add(message.content()));
    } catch (ProblemException e) {
      assertThat(e.status()).isEqualTo(404);
    }
    return texts;
  }

  private static ServerProgram release() throws IOException {
    return Repository.containing(Path.of(".")).release("0.3.0", _ -> {});
  }
}
