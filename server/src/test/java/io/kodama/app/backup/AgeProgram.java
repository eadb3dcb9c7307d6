package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the reference implementation of age. */
final class AgeProgram {

  private AgeProgram() {}

  static byte[] run(Object... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(Stream.of(command).map(String::valueOf).toList()).start();
    byte[] output = process.getInputStream().readAllBytes();
    String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(errors).isZero();
    return output;
  }

  /** Writes a private key, and returns its public key. */
  static String generateKey(Path file) throws IOException, InterruptedException {
    run("age-keygen", "-o", file);
    return new String(run("age-keygen", "-y", file), UTF_8).strip();
  }
}
