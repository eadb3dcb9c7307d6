package io.kodama.platform.runtime;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The numeric owner and group of a file. Root may administer a server that runs as another user.
 * Files that root writes must then belong to that user, or the server cannot read them at its next
 * start.
 */
public record FileOwner(int user, int group) {

  private static final String USER = "unix:uid";
  private static final String GROUP = "unix:gid";
  private static final int ROOT = 0;

  public static FileOwner of(Path file) throws IOException {
    return new FileOwner(
        (int) Files.getAttribute(file, USER, NOFOLLOW_LINKS),
        (int) Files.getAttribute(file, GROUP, NOFOLLOW_LINKS));
  }

  /** Returns a clause that names a file's owner in an error message, or "" if it is unknown. */
  public static String describe(Path file) {
    try {
      return ", which is owned by " + Files.getOwner(file).getName();
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }

  public boolean isRoot() {
    return user == ROOT;
  }

  /**
   * Changes a file's owner to this one, if it differs.
   *
   * @throws IOException if that is not permitted; only root may change owners
   */
  public void chown(Path file) throws IOException {
    FileOwner current = of(file);
    if (current.group != group) {
      Files.setAttribute(file, GROUP, group, NOFOLLOW_LINKS);
    }
    if (current.user != user) {
      Files.setAttribute(file, USER, user, NOFOLLOW_LINKS);
    }
  }

  /** Changes the owner of a directory and its contents recursively. Requires root. */
  public void chownRecursively(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(folder)) {
      files = walk.toList();
    }
    for (Path file : files) {
      chown(file);
    }
  }
}
