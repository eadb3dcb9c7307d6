package io.kodama.bench.scale;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What to measure. The help of {@code ./kodama bench scale} describes each value.
 *
 * @param counts the processes of a role, in descending order
 * @param quota the cores of each gateway, or 0 to calibrate them
 */
public record ScalePlan(
    Set<Part> parts,
    List<Integer> counts,
    int users,
    Layout check,
    Duration warmUp,
    Duration settle,
    Duration measure,
    Duration idle,
    double quota,
    int maxUsers,
    Duration bound,
    int trials) {

  /** The smallest quota, in cores. */
  public static final double MIN_QUOTA = 0.01;

  int checkUsers() {
    return users * 3 / 2;
  }

  List<Integer> otherUsers() {
    return List.of(2 * users, users / 2);
  }

  int mostUsers() {
    return parts.stream()
        .mapToInt(
            part ->
                switch (part) {
                  case WORKERS, APIS, GATEWAYS -> users;
                  case USERS -> otherUsers().getFirst();
                  case CHECK -> checkUsers();
                  case QUOTA -> maxUsers;
                })
        .max()
        .orElseThrow();
  }
}
