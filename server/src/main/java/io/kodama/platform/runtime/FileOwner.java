package io.kodama.platform.runtime;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whose a file is, by number. Root may look after a server that runs as another user; what it
 * writes there has to be that user's, or the server cannot read it at its next start.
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

  public boolean isRoot() {
    return user == ROOT;
  }

  /**
   * Gives a file to this owner; without effect when it is theirs.
   *
   * @throws IOException when we may not, which only root may
   */
  public void take(Path file) throws IOException {
    FileOwner present = of(file);
    if (present.group != group) {
      Files.setAttribute(file, GROUP, group, NOFOLLOW_LINKS);
    }
    if (present.user != user) {
      Files.setAttribute(file, USER, user, NOFOLLOW_LINKS);
    }
  }

  /** Gives a folder and everything in it to this owner; for root only. */
  public void takeAll(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(folder)) {
      files = walk.toList();
    }
    for (Path file : files) {
      take(file);
    }
  }
}
