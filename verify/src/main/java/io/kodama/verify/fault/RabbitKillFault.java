package io.kodama.verify.fault;

import io.kodama.local.RabbitNode;
import java.time.Duration;
import java.util.Set;

/**
 * Kills and immediately restarts either the RabbitMQ node that leads the most queues or all nodes.
 */
record RabbitKillFault(boolean all) implements Fault {

  @Override
  public String target() {
    return all ? "all nodes" : "leader";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.copyOf(NodeNames.RABBITS);
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  @Override
  public boolean measuresRecoveryFromStart() {
    return true;
  }

  @Override
  public void inject(FaultEnvironment site) {
    if (all) {
      site.cluster().rabbits().forEach(RabbitNode::kill);
    } else {
      site.cluster().leadingRabbit().kill();
    }
  }

  @Override
  public void heal(FaultEnvironment site) {
    site.cluster().rabbits().forEach(RabbitNode::launch);
  }
}
