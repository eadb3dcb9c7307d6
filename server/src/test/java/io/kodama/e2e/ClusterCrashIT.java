package io.kodama.e2e;

import io.kodama.local.ClusterComponent;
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
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@Order(DeploymentResolver.SHARED_CLUSTER)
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
      node("gateway-1").start();
      node("worker-1").start();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      node("worker-2").kill();
      node("gateway-2").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      node("gateway-2").start();
      node("worker-2").start();
      conversation.stopAndVerify();
    }
  }

  @Test
  void shouldSurviveUpstreamCrashesBehindNginx() throws Exception {
    List<URI> nginx = List.of(cluster.api());
    try (TestConversation conversation =
        new TestConversation(TestUsers.of(cluster, 2), nginx).start(MESSAGES_PER_PHASE)) {
      node("api-1").kill();
      node("gateway-2").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    } finally {
      node("api-1").start();
      node("gateway-2").start();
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
  void shouldSurviveRedisCrash() throws Exception {
    try (TestConversation conversation = conversation()) {
      node("redis").kill();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      node("redis").start();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      conversation.stopAndVerify();
    }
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
      node("gateway-1").start();
      node("gateway-2").stop();
      conversation.awaitMessages(MESSAGES_PER_PHASE);
      node("gateway-2").start();
      conversation.stopAndVerify();
    }
  }
}
