package io.kodama.verify.clock;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;

/** Prints the JVM's clocks, in milliseconds, for each byte read from standard input. */
final class ClockPrinter {

  private ClockPrinter() {}

  public static void main(String[] args) throws IOException {
    while (System.in.read() >= 0) {
      System.out.printf(
          "%d %d %d %d %d%n",
          InstantSource.system().instant().toEpochMilli(),
          InstantSource.system().millis(),
          Clock.systemUTC().millis(),
          Instant.now().toEpochMilli(),
          System.nanoTime() / 1_000_000);
      System.out.flush();
    }
  }
}
