package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills cluster nodes during a conversation of four users on both gateways. No acked message may be
 * lost or duplicated, and all users must see the same order.
 */
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.LAST_FAULTS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterCrashIT {

  private static final int MESSAGES_PER_PHASE = 100;

  private final Deployment.Cluster cluster;

  ClusterCrashIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
  }

  private TestConversation conversation() {
    return new TestConversation(TestUsers.of(cluster, 4), cluster.gateways())
        .start(MESSAGES_PER_PHASE);
  }

  private ClusterComponent node(String name) {
    return cluster.parts().component(name);
  }

  @Test
  void shouldSurviveGatewayAndWorkerCrashes() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("gateway-1").kill();
      node("worker-1").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(node("gateway-1"), node("worker-1"));
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      node("worker-2").kill();
      node("gateway-2").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(node("gateway-2"), node("worker-2"));
      conversation.stopAndVerify();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // leaves two nodes stopped
  void shouldSurviveUpstreamCrashesBehindNginx() throws Exception {
    List<URI> nginx = List.of(cluster.api());
    try (TestConversation conversation =
        new TestConversation(TestUsers.of(cluster, 2), nginx).start(MESSAGES_PER_PHASE)) {
      node("api-1").kill();
      node("gateway-2").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldNotLetPausedWorkerOverwriteSuccessor() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("worker-1").pause();
      conversation.awaitMessages(20);
      node("worker-1").resume();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldStoreWholeForwardIfSourceIsDeletedWhileWorkersArePaused(@TempDir Path folder) {
    TestUsers team = TestUsers.of(cluster, 1);
    List<KodamaApi> nodes =
        cluster.parts().apiUrls().stream()
            .map(url -> KodamaApi.at(URI.create(url)).as(team.user(0).token()))
            .toList();
    KodamaApi api = nodes.getFirst();
    String room = team.group();
    String file = api.files().send(room, "a.bin", new byte[] {7}).fileId();
    api.send(NewPost.to(room, "source").withFiles(List.of(file)));
    await().until(() -> team.history(team.user(0), room).size() == 1);
    NewPost forward =
        NewPost.to(room, "Agreed?").forwarding(room, 1).withPoll(NewPoll.of("yes", "no"));

    List<ClusterComponent> workers = List.of(node("worker-1"), node("worker-2"));
    workers.forEach(ClusterComponent::pause);
    try {
      api.send(forward);
      api.posts().delete(room, 1);
      nodes.getLast().send(forward);
    } finally {
      workers.forEach(ClusterComponent::resume);
    }

    await().until(() -> team.history(team.user(0), room).size() == 2);
    Post stored = api.posts().get(room, 2);
    assertThat(stored.poll().options()).hasSize(2);
    api.files().fetch(stored.forwarded().files().getFirst().fileId(), folder.resolve("copy"));
    assertThat(folder.resolve("copy")).hasBinaryContent(new byte[] {7});
  }

  @Test
  void shouldSurviveRedisCrash() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("redis").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      try {
        assertHistoryIsCoherentBetweenApiNodes();
      } finally {
        node("redis").start();
      }
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  /** Each read fills the cache of one node before the next change through the other. */
  private void assertHistoryIsCoherentBetweenApiNodes() {
    TestUsers team = TestUsers.of(cluster, 2);
    String room = team.group();
    List<String> urls = cluster.parts().apiUrls();
    KodamaApi writer = KodamaApi.at(URI.create(urls.getFirst())).as(team.user(0).token());
    KodamaApi reader = KodamaApi.at(URI.create(urls.getLast())).as(team.user(1).token());
    Supplier<List<String>> texts =
        () ->
            reader.messages(room, 0L, null, 10).messages().stream().map(Message::content).toList();
    writer.send(NewPost.to(room, "first"));
    await().until(() -> texts.get().contains("first"));

    writer.posts().edit(room, 1, "second", null);
    assertThat(texts.get()).containsExactly("second");
    writer.posts().delete(room, 1);
    assertThat(texts.get()).containsExactly("—");
    writer.removeMember(room, team.user(1).userId());
    assertThatThrownBy(texts::get)
        .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(404));
  }

  @Test
  void shouldSurviveRabbitCrash() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("rabbit-1").kill();
      node("rabbit-1").start();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldSurvivePostgresCrash() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("postgres").kill();
      node("postgres").start();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldReconnectClientsElsewhereWhenGatewayStops() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("gateway-1").stop();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(node("gateway-1"));
      node("gateway-2").stop();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(node("gateway-2"));
      conversation.stopAndVerify();
    }
  }
}
