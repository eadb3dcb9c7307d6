package io.kodama.feature.mailbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files of one mailbox, which Dovecot watches. */
final class Maildir {

  final String address;
  final Path folder;
  private int count;

  Maildir(String address, Path folder) throws IOException {
    this.address = address;
    this.folder = folder;
    for (String name : List.of("", "tmp", "new", "cur")) {
      createDirectory(folder.resolve(name));
    }
  }

  static void createDirectory(Path directory) throws IOException {
    giveToDovecot(Files.createDirectories(directory));
  }

  private static Path giveToDovecot(Path path) throws IOException {
    return Files.setOwner(
        path, path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
  }

  void add(TestEmail... emails) throws IOException {
    for (TestEmail email : emails) {
      add(email.bytes(), "", Instant.now());
    }
  }

  /**
   * @param flags such as S for read, or T for deleted
   */
  void add(byte[] email, String flags, Instant receivedAt) throws IOException {
    String name = "%d.M1P1.test".formatted(1_700_000_000 + count++);
    Path file = giveToDovecot(Files.write(folder.resolve("tmp").resolve(name), email));
    Files.setLastModifiedTime(file, FileTime.from(receivedAt));
    Files.move(
        file, folder.resolve(flags.isEmpty() ? "new/" + name : "cur/" + name + ":2," + flags));
  }

  /** The names end with the flags. */
  List<String> inbox() throws IOException {
    return list(folder);
  }

  List<String> processed() throws IOException {
    return list(folder.resolve(".Kodama"));
  }

  private static List<String> list(Path mailbox) throws IOException {
    List<String> names = new ArrayList<>();
    for (String part : List.of("new", "cur")) {
      if (Files.exists(mailbox.resolve(part))) {
        try (Stream<Path> files = Files.list(mailbox.resolve(part))) {
          files.forEach(file -> names.add(file.getFileName().toString()));
        }
      }
    }
    return names;
  }
}
