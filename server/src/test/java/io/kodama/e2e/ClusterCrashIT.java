package io.kodama.e2e;

import io.kodama.local.Part;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills cluster nodes during a conversation of four users on both gateways. No acked message may be
 * lost or duplicated, and all users must see the same order.
 */
@ExtendWith(Deployments.class)
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@Order(Deployments.SHARED_CLUSTER)
class ClusterCrashIT {

  private static final int A_WHILE = 100;

  private final Deployment.Cluster cluster;

  ClusterCrashIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
  }

  private Conversation conversation() {
    return new Conversation(Team.of(cluster, 4), cluster.gateways()).begin(A_WHILE);
  }

  private Part part(String name) {
    return cluster.parts().part(name);
  }

  @Test
  void shouldBearTheDeathOfAGatewayAndAWorkerInMidConversation() throws Exception {
    try (Conversation conversation = conversation()) {
      part("gateway-1").kill();
      part("worker-1").kill();
      conversation.goOn(A_WHILE);
      part("gateway-1").start();
      part("worker-1").start();
      conversation.goOn(A_WHILE);
      part("worker-2").kill();
      part("gateway-2").kill();
      conversation.goOn(A_WHILE);
      part("gateway-2").start();
      part("worker-2").start();
      conversation.endAndVerify();
    }
  }

  @Test
  void shouldLetPeopleChatThroughNginxWhileItsServersDie() throws Exception {
    List<URI> nginx = List.of(cluster.api());
    try (Conversation conversation = new Conversation(Team.of(cluster, 2), nginx).begin(A_WHILE)) {
      part("api-1").kill();
      part("gateway-2").kill();
      conversation.goOn(A_WHILE);
      conversation.endAndVerify();
    } finally {
      part("api-1").start();
      part("gateway-2").start();
    }
  }

  @Test
  void shouldNotLetAPausedWorkerWriteOverItsSuccessor() throws Exception {
    try (Conversation conversation = conversation()) {
      part("worker-1").pause();
      conversation.goOn(20);
      part("worker-1").resume();
      conversation.goOn(A_WHILE);
      conversation.endAndVerify();
    }
  }

  @Test
  void shouldBearTheLossOfRedis() throws Exception {
    try (Conversation conversation = conversation()) {
      part("redis").kill();
      conversation.goOn(A_WHILE);
      part("redis").start();
      conversation.goOn(A_WHILE);
      conversation.endAndVerify();
    }
  }

  @Test
  void shouldBearTheDeathOfRabbit() throws Exception {
    try (Conversation conversation = conversation()) {
      part("rabbit-1").kill();
      part("rabbit-1").start();
      conversation.goOn(A_WHILE);
      conversation.endAndVerify();
    }
  }

  @Test
  void shouldBearTheDeathOfPostgres() throws Exception {
    try (Conversation conversation = conversation()) {
      part("postgres").kill();
      part("postgres").start();
      conversation.goOn(A_WHILE);
      conversation.endAndVerify();
    }
  }

  @Test
  void shouldSendPeopleElsewhereWhenAGatewayStops() throws Exception {
    try (Conversation conversation = conversation()) {
      part("gateway-1").stop();
      conversation.goOn(A_WHILE);
      part("gateway-1").start();
      part("gateway-2").stop();
      conversation.goOn(A_WHILE);
      part("gateway-2").start();
      conversation.endAndVerify();
    }
  }
}
