package io.kodama.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that quotas write, in a directory that stands in for the cgroup file system. */
class CpuQuotasIT {
  private static final long PID = ProcessHandle.current().pid();

  @TempDir Path folder;

  private CpuQuotas locate(String memberships) throws IOException {
    Files.writeString(folder.resolve("cgroup"), memberships);
    Files.writeString(
        folder.resolve("mountinfo"),
        """
        1 0 0:1 / %1$s/cpuset rw - cgroup cgroup rw,cpuset
        2 0 0:2 /container %1$s/v1 rw - cgroup cgroup rw,cpu,cpuacct
        3 0 0:3 / %1$s/v2 rw shared:4 - cgroup2 cgroup2 rw
        """
            .formatted(folder));
    return CpuQuotas.locate(folder);
  }

  @Test
  void shouldLengthenPeriodForTinyQuotaInVersion1() throws IOException {
    Path group =
        Files.createDirectories(folder.resolve("v1/own")).resolve("kodama-bench-" + PID + "-0");

    locate("2:cpuset:/\n1:cpu,cpuacct:/container/own\n0::/\n").limit(PID, 0.025);

    assertThat(group.resolve("cpu.cfs_quota_us")).hasContent("1000");
    assertThat(group.resolve("cpu.cfs_period_us")).hasContent("40000");
  }

  @Test
  void shouldCreateThreadedGroupInVersion2() throws IOException {
    Path group =
        Files.createDirectories(folder.resolve("v2/own")).resolve("kodama-bench-" + PID + "-0");
    Path controllers = Files.createFile(group.resolveSibling("cgroup.subtree_control"));

    locate("0::/own\n").limit(PID, 0.1);

    assertThat(controllers).hasContent("+cpu");
    assertThat(group.resolve("cgroup.type")).hasContent("threaded");
    assertThat(group.resolve("cpu.max")).hasContent("2000 20000");
  }

  @Test
  void shouldNameRemedyIfGroupCannotBeCreated() throws IOException {
    assertThatThrownBy(locate("0::/missing\n")::checkPermission)
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("omit 'quota' from --parts");
  }
}
