package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostSearch;
import io.kodama.local.LocalCluster;
import io.kodama.local.ServerProgram;
import io.kodama.local.ServiceWiring;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches through an API server that has no index, in a cluster of real processes. */
@Tag("long")
@Tag("cluster")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterSearchIT {

  @Test
  void shouldRelayAndTakeOverWithoutRedis(@TempDir Path folder) {
    Map<String, String> settings = Map.of("search.replicas", "1", "team.registration", "open");
    try (var first =
        LocalCluster.minimal(folder, ServerProgram.underTest(), settings, ServiceWiring.DIRECT)) {
      first.up();
      try (LocalCluster cluster = first.scale(1, 1, 2, _ -> {})) {
        KodamaApi ann = register(cluster, "ann");
        KodamaApi bob = register(cluster, "bob");
        ann.send(ann.createChannel("garden").roomId(), UUID.randomUUID(), "plum blossom");
        bob.createChannel("kitchen");
        await().until(() -> finds(ann));
        assertThat(finds(bob)).isFalse();

        cluster.redis().kill();
        assertThat(finds(ann)).isTrue();
        assertThat(cluster.component("api-2").log())
            .content()
            .doesNotContain("keeps a search index");

        cluster.component("api-1").stop();
        await().ignoreExceptions().until(() -> finds(ann));
        assertThat(cluster.component("api-2").log()).content().contains("keeps a search index");
      }
    }
  }

  private static KodamaApi register(LocalCluster cluster, String name) {
    KodamaApi api = KodamaApi.at(URI.create(cluster.apiUrls().getLast()));
    return api.as(api.register(name, "correct horse battery", null).accessToken());
  }

  private static boolean finds(KodamaApi user) {
    return !user.posts().search(PostSearch.of("plum")).messages().isEmpty();
  }
}
