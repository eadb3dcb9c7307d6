package io.kodama.app.cli;

import io.kodama.core.audit.Exemption;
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
      "Create or rotate the signing keys (auth.key-file) that a cluster's processes share.",
      "To rotate a key, run add, use and retire in that order, and restart all processes after each"
          + " step."
    },
    sortOptions = false)
@NotAudited(Exemption.NO_DATABASE)
final class KeysCommand implements Callable<Integer> {

  @Parameters(
      index = "0",
      paramLabel = "add|use|retire",
      description =
          "add: add a new key. use: sign with the newest key. retire: remove all keys except the"
              + " one that signs.")
  private @Nullable KeyRotation step;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Key file. add creates it if it does not exist.")
  private @Nullable Path file;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws StartupException {
    KeyRotation rotation = Objects.requireNonNull(step);
    Path path = Objects.requireNonNull(file);
    try {
      int keys = rotation.applyTo(path);
      if (rotation == KeyRotation.USE && keys == 1) {
        throw new StartupException(
            "Nothing was changed: " + path + " has only one key. First run: keys add");
      }
      var out = Objects.requireNonNull(spec).commandLine().getOut();
      out.println(
          switch (rotation) {
            case ADD ->
                keys == 1
                    ? "Created the first signing key in " + path + "."
                    : "Added a key. Restart all processes one at a time so that they load it, then"
                        + " run: keys use";
            case USE ->
                "Restart all processes one at a time. After the old key's last token has expired"
                    + " (auth.access-ttl), run: keys retire";
            case RETIRE -> path + " now contains only the active signing key.";
          });
      return 0;
    } catch (IOException e) {
      throw new StartupException(
          "Failed to update the signing keys in %s: %s".formatted(path, e), e);
    }
  }
}
