package io.kodama.bench.sweep;

import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a command on the data directory of the running server. The time includes Java's start. */
record CliDriver(ServerProgram program, Path data) implements Driver {

  @Override
  public Reply call(String token, Step step) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(KodamaProcess.javaCommand(program, step.operation(), List.of()));
    command.addAll(List.of((step.operation() + " " + step.argument()).strip().split(" ", -1)));
    command.add("--data=" + data);
    long start = System.nanoTime();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.waitFor();
    long nanos = System.nanoTime() - start;
    if (status != 0) {
      throw new IOException("exit status " + status + ": " + output);
    }
    return new Reply(nanos, JSON.missingNode());
  }
}
