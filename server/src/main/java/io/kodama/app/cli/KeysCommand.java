package io.kodama.app.cli;

import io.kodama.core.auth.KeyRotation;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates the signing key file and rotates keys step by step. */
@Command(
    name = "keys",
    description = {
      "Makes and changes the file of signing keys (auth.key-file) that all processes of a cluster"
          + " share.",
      "To replace a key: add, use, retire, with a restart of all processes after each."
    },
    sortOptions = false)
final class KeysCommand implements Callable<Integer> {

  @Parameters(
      index = "0",
      paramLabel = "add|use|retire",
      description = "add a new key; have the newest sign; remove all that do not")
  private @Nullable KeyRotation step;

  @Parameters(index = "1", paramLabel = "FILE", description = "add makes it when it is not there")
  private @Nullable Path file;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws StartupException {
    KeyRotation rotation = Objects.requireNonNull(step);
    Path path = Objects.requireNonNull(file);
    try {
      int keys = rotation.applyTo(path);
      var out = Objects.requireNonNull(spec).commandLine().getOut();
      out.println(
          switch (rotation) {
            case ADD ->
                keys == 1
                    ? path + " has its first key"
                    : "Restart all processes one by one, so that each knows the new key; then: keys"
                        + " use";
            case USE ->
                "Restart all processes one by one; when the old key's last token has expired"
                    + " (auth.access-ttl): keys retire";
            case RETIRE -> path + " has one key left, which signs";
          });
      return 0;
    } catch (IOException e) {
      throw new StartupException("the keys in %s cannot be changed: %s".formatted(path, e), e);
    }
  }
}
