package io.kodama.platform.runtime;

import java.util.Optional;

/** What this process knows about systemd, so that its messages give advice that applies. */
public final class SystemdService {

  private SystemdService() {}

  /** Returns the name of the service, if this is the Debian package's server or command. */
  public static Optional<String> ofPackage() {
    return Optional.ofNullable(System.getProperty("kodama.service"));
  }

  /**
   * Returns whether systemd started this process. The process id is compared because a desktop's
   * terminals inherit systemd's variables.
   */
  public static boolean isThisProcess() {
    return String.valueOf(ProcessHandle.current().pid()).equals(System.getenv("SYSTEMD_EXEC_PID"));
  }
}
