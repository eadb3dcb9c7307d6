package io.kodama.verify.fault;

import io.kodama.local.RabbitNode;
import java.time.Duration;
import java.util.Set;

/**
 * Raises a memory or disk alarm on one RabbitMQ node. The whole cluster blocks publishers until the
 * alarm clears.
 */
record RabbitAlarm(String target, Resource resource, Duration lasts) implements Fault {

  /** The resource that the alarm is raised for. */
  enum Resource {
    MEMORY,
    DISK
  }

  @Override
  public Set<String> touches() {
    return Set.of(target);
  }

  @Override
  public void begin(Site site) {
    RabbitNode node = (RabbitNode) site.part(target);
    switch (resource) {
      case MEMORY -> node.control("set_vm_memory_high_watermark", "absolute", "1");
      case DISK -> node.control("set_disk_free_limit", "1000GB");
    }
  }

  @Override
  public void heal(Site site) {
    RabbitNode node = (RabbitNode) site.part(target);
    switch (resource) {
      case MEMORY -> node.control("set_vm_memory_high_watermark", "absolute", "1GB");
      case DISK -> node.control("set_disk_free_limit", "50MB");
    }
  }
}
