package io.kodama.client.file;

import io.kodama.client.OutboxStore.Pending;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/** Adds messages to an outbox until it is killed, and prints the ID of each one added. */
final class OutboxWriter {

  private OutboxWriter() {}

  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.US_ASCII);
    try (FileOutbox outbox = FileOutbox.open(Path.of(arguments[0]))) {
      while (!out.checkError()) {
        UUID id = UUID.randomUUID();
        outbox.add(new Pending(id, "room", "x".repeat(100), "text"));
        out.println(id);
      }
    }
  }
}
