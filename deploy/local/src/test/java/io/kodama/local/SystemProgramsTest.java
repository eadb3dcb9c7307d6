package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SystemProgramsTest {

  /** A cluster allocates all its ports before any component listens. */
  @Test
  void shouldNotAllocatePortTwice() {
    assertThat(Stream.generate(SystemPrograms::freePort).limit(1_000)).doesNotHaveDuplicates();
  }

  @Test
  void shouldReserveAPortAgainstOtherProcessesAndLeaveItFreeForTcp() throws IOException {
    int port = SystemPrograms.freePort();

    assertThatThrownBy(() -> new DatagramSocket(port, InetAddress.getLoopbackAddress()).close())
        .isInstanceOf(BindException.class);
    try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(server.isBound()).isTrue();
    }
  }

  @Test
  void shouldSkipAPortThatAnotherProcessReserved() throws IOException {
    try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      assertThat(SystemPrograms.reserve(other.getLocalPort())).isFalse();
    }
  }

  @Test
  void shouldStartAProcessGroupWithoutSetsid() throws Exception {
    List<String> command = new ArrayList<>(SystemPrograms.newSessionPrefixWithPerl());
    command.addAll(List.of("/bin/sh", "-c", "echo started; read -r line"));
    Process process = new ProcessBuilder(command).start();
    try {
      assertThat(process.inputReader().readLine()).isEqualTo("started");

      assertThat(SystemPrograms.signal("KILL", List.of(-process.pid()))).isTrue();

      assertThat(process.waitFor()).isEqualTo(128 + 9);
      assertThat(SystemPrograms.signal("0", List.of(-process.pid()))).isFalse();
    } finally {
      process.destroyForcibly();
    }
  }
}
