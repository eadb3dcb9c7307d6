package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostSearch;
import io.kodama.client.http.Room;
import io.kodama.client.http.Session;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the user lifecycle on a cluster with several gateways. */
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.INTACT)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterUserLifecycleIT extends UserLifecycleContractTest {

  private final Deployment.Cluster deployment;

  ClusterUserLifecycleIT(Deployment.Cluster deployment) {
    super(deployment);
    this.deployment = deployment;
  }

  /** Each API server has its own search index. */
  @Test
  void shouldFindMessagesOnEveryApiServer() {
    String name = "p" + UUID.randomUUID().toString().substring(0, 12);
    KodamaApi open = KodamaApi.at(deployment.api()).as(Deployment.API_KEY);
    Session ann = open.register(name, "correct horse battery", "Ann");
    Room room = open.as(ann.accessToken()).createGroup("Hanami", List.of());
    open.as(ann.accessToken()).send(room.roomId(), UUID.randomUUID(), "上野公園で花見");

    List<String> servers = deployment.parts().apiUrls();
    assertThat(servers).hasSize(2);
    for (String server : servers) {
      KodamaApi api = KodamaApi.at(URI.create(server)).as(ann.accessToken());
      await(server)
          .pollInterval(Duration.ofMillis(100))
          .untilAsserted(
              () -> assertThat(api.posts().search(PostSearch.of("公園")).messages()).hasSize(1));
    }
  }
}
