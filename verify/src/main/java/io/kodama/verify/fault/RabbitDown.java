package io.kodama.verify.fault;

import io.kodama.local.RabbitNode;
import java.time.Duration;
import java.util.Set;

/**
 * Kills and immediately restarts either the RabbitMQ node that leads the most queues or all nodes.
 */
record RabbitDown(boolean all) implements Fault {

  @Override
  public String target() {
    return all ? "all nodes" : "leader";
  }

  @Override
  public Set<String> touches() {
    return Set.copyOf(Parts.RABBITS);
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  @Override
  public boolean countsFromBeginning() {
    return true;
  }

  @Override
  public void begin(Site site) {
    if (all) {
      site.cluster().rabbits().forEach(RabbitNode::kill);
    } else {
      site.cluster().leadingRabbit().kill();
    }
  }

  @Override
  public void heal(Site site) {
    site.cluster().rabbits().forEach(RabbitNode::launch);
  }
}
