package io.kodama.app.demo;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;

/**
 * The settings of a run with {@code --demo}. Everybody knows the passwords of the demo, so it gets
 * a folder, keys and a database of its own, and only this machine reaches it, unless {@code --data}
 * and {@code http.host} say otherwise. In a cluster, whose database is named, it is a guest.
 */
public final class DemoSettings {

  /** Within the data folder, so that whoever may write there may try the demo too. */
  public static final String FOLDER = "demo";

  private static final Map<String, String> THIS_MACHINE = Map.of("http.host", "127.0.0.1");

  private DemoSettings() {}

  /**
   * What holds unless something else was said, by key.
   *
   * @param asked what was said
   */
  public static Map<String, String> unlessSet(Config asked) {
    return isGuest(asked) ? Map.of() : THIS_MACHINE;
  }

  /**
   * What holds whatever was said, by key.
   *
   * @param asked what was said
   * @param folderNamed whether that names a folder for the demo itself
   */
  public static Map<String, String> always(Config asked, boolean folderNamed) {
    return isGuest(asked) || folderNamed
        ? Map.of()
        : Map.of("data.dir", asked.dataDir().resolve(FOLDER).toString(), "auth.key-file", "");
  }

  private static boolean isGuest(Config asked) {
    return asked.composition() == Composition.CLUSTER;
  }

  /** Whether nobody else can reach it. */
  public static boolean isForThisMachine(Config config) {
    try {
      return InetAddress.getByName(config.http().host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
