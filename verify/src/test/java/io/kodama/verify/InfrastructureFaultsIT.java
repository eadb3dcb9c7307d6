package io.kodama.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults of a company's own services, behind a load balancer with health checks. */
@Tag("long")
@Requires({Program.HAPROXY, Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class InfrastructureFaultsIT {

  private static final List<String> FAULTS =
      List.of(
          "hints-dropped",
          "clock-ahead",
          "clock-behind",
          "redis-outage",
          "db-standby",
          "rotate-password",
          "staging");

  @Test
  void shouldHoldAllGuarantees(@TempDir Path folder) {
    List<String> lines =
        VerifyToolRunner.verify(
            folder,
            0,
            "--haproxy",
            "--seconds=360",
            "--rate=30",
            "--users=12",
            "--seed=1",
            "--faults=" + String.join(",", FAULTS));

    assertThat(lines.getLast()).contains(" 22 guarantees held, 0 broken");
    for (String fault : FAULTS) {
      assertThat(folder.resolve("reliability.md"))
          .content()
          .as("the recovery time of %s in isolation", fault)
          .containsPattern("`%s` \\|[^|]+\\| \\d+ \\| [\\d.]+ s ".formatted(fault));
    }
  }
}
