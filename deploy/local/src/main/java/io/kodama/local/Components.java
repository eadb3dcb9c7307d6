package io.kodama.local;

import java.util.List;
import java.util.function.Consumer;

/** Starts and stops several components concurrently. */
final class Components {

  private Components() {}

  static void start(List<? extends ClusterComponent> group, Consumer<String> progress) {
    group.forEach(ClusterComponent::launch);
    awaitReady(group, progress);
  }

  static void awaitReady(List<? extends ClusterComponent> group, Consumer<String> progress) {
    for (ClusterComponent component : group) {
      component.awaitReady();
      progress.accept(component.name() + " is ready");
    }
  }

  static void stop(List<? extends ClusterComponent> group, Consumer<String> progress) {
    List<Thread> threads =
        group.stream()
            .filter(ClusterComponent::isRunning)
            .map(
                component ->
                    Thread.ofVirtual()
                        .start(
                            () -> {
                              component.stop();
                              progress.accept(component.name() + " stopped");
                            }))
            .toList();
    threads.forEach(Components::join);
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
