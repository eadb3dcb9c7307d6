package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDirectoryTest {

  @TempDir private Path folder;

  private Path create(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.createFile(folder.resolve(name));
  }

  @Test
  void shouldNotStartUsedClusterOnAnEmptyDatabase() throws IOException {
    ClusterDirectory directory = new ClusterDirectory(folder);
    directory.requireUnused();
    directory.requireDatabase(false);

    create("shared/keys.json");
    assertThatThrownBy(directory::requireUnused).hasMessageContaining("plan.json is missing");
    assertThatThrownBy(() -> directory.requireDatabase(false))
        .hasMessageContaining("postgres/data is missing");

    create("postgres/data/PG_VERSION");
    directory.requireDatabase(false);
    assertThatThrownBy(() -> directory.requireDatabase(true)).hasMessageContaining("without --ha");
  }

  @Test
  void shouldKeepQueuedMessagesWhenReconfigured() throws IOException {
    ClusterDirectory directory = new ClusterDirectory(folder);
    ClusterPlan.Sizes sizes = ClusterPlan.Sizes.DEFAULT;
    ClusterPlan before = ClusterPlan.fromBase(20_000, sizes, Map.of());
    Path queue = create("rabbit-1/queue");

    directory.reconfigure(
        before, ClusterPlan.fromBase(20_000, sizes, Map.of("gateway.drain", "0s")), _ -> {});
    assertThat(queue).exists();

    directory.reconfigure(before, ClusterPlan.fromBase(21_000, sizes, Map.of()), _ -> {});
    assertThat(folder.resolve("rabbit-1.old-1/queue")).exists();
  }

  @Test
  void shouldNotGuessOrRecreateThePrimary() throws IOException {
    PostgresGroup group = PostgresGroup.temporary(folder);
    Path signal = create("postgres-2/data/standby.signal");
    assertThatThrownBy(() -> group.primary().command())
        .hasMessageContaining("postgres-1/data is missing");

    Files.delete(signal); // promoted
    assertThatThrownBy(group::primary).hasMessageContainingAll("postgres-primary", "postgres-2");

    Files.writeString(folder.resolve("postgres-primary"), "postgres-2");
    assertThat(group.primary().name()).isEqualTo("postgres-2");
  }
}
