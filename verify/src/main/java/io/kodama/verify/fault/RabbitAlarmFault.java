package io.kodama.verify.fault;

import io.kodama.local.RabbitNode;
import java.time.Duration;
import java.util.Set;

/**
 * Raises a memory or disk alarm on one RabbitMQ node. The whole cluster blocks publishers until the
 * alarm clears.
 */
record RabbitAlarmFault(String target, Resource resource, Duration duration) implements Fault {

  /** The resource that the alarm is raised for. */
  enum Resource {
    MEMORY,
    DISK
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of(target);
  }

  @Override
  public void inject(FaultEnvironment site) {
    RabbitNode node = (RabbitNode) site.node(target);
    switch (resource) {
      case MEMORY -> node.rabbitmqctl("set_vm_memory_high_watermark", "absolute", "1");
      case DISK -> node.rabbitmqctl("set_disk_free_limit", "1000GB");
    }
  }

  @Override
  public void heal(FaultEnvironment site) {
    RabbitNode node = (RabbitNode) site.node(target);
    switch (resource) {
      case MEMORY -> node.rabbitmqctl("set_vm_memory_high_watermark", "absolute", "1GB");
      case DISK -> node.rabbitmqctl("set_disk_free_limit", "50MB");
    }
  }
}
