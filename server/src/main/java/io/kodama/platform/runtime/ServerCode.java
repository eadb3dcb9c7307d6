package io.kodama.platform.runtime;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;

/** Locates the server's code, beside which its other files are installed. */
public final class ServerCode {

  private ServerCode() {}

  /** Returns the server's JAR or class directory. */
  public static Path path() {
    URL location = ServerCode.class.getProtectionDomain().getCodeSource().getLocation();
    // A class from the AOT cache has no location once the installation has been moved.
    return location == null
        ? Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0])
            .toAbsolutePath()
        : Path.of(URI.create(location.toString()));
  }
}
