package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Room;
import io.kodama.client.raw.RawConnection;
import io.kodama.e2e.TestUsers.TestUser;
import io.kodama.local.ClusterComponent;
import io.kodama.local.LocalCluster;
import io.kodama.local.PostgresGroup;
import io.kodama.local.PostgresServer;
import io.kodama.local.RabbitNode;
import io.kodama.local.RedisServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests failover in a fully redundant cluster. The conversation continues when a service node is
 * lost, and acked messages are stored exactly once and in one order.
 */
@Tag("system")
@Tag("cluster")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@Order(CurrentCluster.REDUNDANT)
class HighAvailabilityIT {

  private static final int MESSAGES_PER_PHASE = 100;
  private static final Duration SQL_TIMEOUT = Duration.ofSeconds(60);

  private static Deployment.Cluster cluster;

  @BeforeAll
  static void start() {
    cluster = new Deployment.Cluster(RedundantCluster.shared());
    cluster.parts().up();
  }

  @AfterAll
  static void stopAllButBrokers() {
    cluster.parts().components().reversed().stream()
        .filter(node -> !(node instanceof RabbitNode))
        .forEach(ClusterComponent::kill);
  }

  private static TestConversation conversation() {
    return new TestConversation(TestUsers.of(cluster, 4), cluster.gateways())
        .start(MESSAGES_PER_PHASE);
  }

  @Test
  void shouldFailOverToRedisReplica() throws Exception {
    RedisServer lost = cluster.parts().redis();
    try (TestConversation conversation = conversation()) {
      lost.kill();
      await().until(() -> cluster.parts().redis() != lost);
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      lost.start();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldContinueWithTwoOfThreeBrokers() throws Exception {
    ClusterComponent lost = cluster.parts().rabbit();
    try (TestConversation conversation = conversation()) {
      lost.kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(lost);
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldKeepAckedMessagesWhenPostgresPrimaryIsLost() throws Exception {
    PostgresGroup postgres = cluster.parts().postgresGroup();
    PostgresServer lost = postgres.primary();
    try (TestConversation conversation = conversation()) {
      lost.kill();
      postgres.promote();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.startNodes(lost);
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
    assertThat(postgres.primary()).isNotEqualTo(lost);
    assertThat(lost.sql("SELECT pg_is_in_recovery()", SQL_TIMEOUT).strip()).isEqualTo("t");
  }

  @Test
  void shouldDenyRemovedMemberDespiteStandbyLag() {
    TestUsers team = TestUsers.of(cluster, 2);
    TestUser owner = team.user(0);
    TestUser removed = team.user(1);
    String room = team.group();
    KodamaApi reader = team.api(removed);
    assertThat(reader.messages(room, 0L, null, 10).messages()).isEmpty();
    replay("pause");
    try {
      team.api(owner).removeMember(room, removed.userId());

      assertThatThrownBy(() -> reader.messages(room, 0L, null, 10))
          .isInstanceOf(ProblemException.class);
      assertThat(reader.rooms(10, null).rooms()).extracting(Room::roomId).doesNotContain(room);
    } finally {
      replay("resume");
    }
  }

  private static void replay(String action) {
    PostgresGroup postgres = cluster.parts().postgresGroup();
    postgres.members().stream()
        .filter(member -> member != postgres.primary())
        .forEach(standby -> standby.sql("SELECT pg_wal_replay_" + action + "()", SQL_TIMEOUT));
  }

  @Test
  void shouldScaleGatewaysWithoutInterruption() throws Exception {
    List<URI> nginx = List.of(cluster.api());
    TestUsers team = TestUsers.of(cluster, 40);
    List<RawConnection> held = connect(team, "early");
    try (TestConversation conversation =
        new TestConversation(TestUsers.of(cluster, 3), nginx).start(MESSAGES_PER_PHASE)) {
      // The first progress report precedes the reload of nginx.
      conversation.slowDown();
      LocalCluster grown = cluster.parts().scale(3, 1, 1, _ -> conversation.speedUp());
      List<RawConnection> late = connect(team, "late");
      assertThat(late).anyMatch(connection -> isAt(connection, "gateway-3"));
      conversation.awaitMessages(MESSAGES_PER_PHASE);

      grown.scale(2, 1, 1, line -> {});
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();

      assertThat(held).noneMatch(RawConnection::isClosed);
      late.forEach(RawConnection::close);
    }
    held.forEach(RawConnection::close);
  }

  private static List<RawConnection> connect(TestUsers team, String device) throws IOException {
    List<RawConnection> connections = new ArrayList<>();
    for (TestUser person : team.users) {
      connections.add(team.connect(person, cluster.api(), device));
    }
    return connections;
  }

  private static boolean isAt(RawConnection connection, String gateway) {
    return connection.texts().getFirst().contains("\"server_id\":\"" + gateway + "\"");
  }
}
