package io.kodama.app.backup;

import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/** Lists the uploads and thumbnails in {@code files.dir}. */
final class UploadFiles {

  interface Visitor {
    /**
     * @param path relative to {@code files.dir}
     */
    void visit(String path, Path file) throws IOException;
  }

  private UploadFiles() {}

  /** Visits each file. It may have been deleted by the time that the visitor opens it. */
  static void forEach(Config config, Visitor visitor) throws IOException {
    if (config.filesDir().isEmpty()) {
      return;
    }
    for (Path shard : FileTree.list(config.filesDir().get(), "[0-9a-f][0-9a-f]")) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(shard, file -> !Files.isDirectory(file))) {
        for (Path file : files) {
          visitor.visit(shard.getFileName() + "/" + file.getFileName(), file);
        }
      }
    }
  }

  static long totalBytes(Config config) throws IOException {
    LongAdder total = new LongAdder();
    forEach(config, (_, file) -> total.add(file.toFile().length()));
    return total.sum();
  }
}
