package io.kodama.platform.redis;

import io.kodama.local.RedisServer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the commands that Redis has run. Needs clients with the administrator's rights. */
public final class RedisCalls {
  private RedisCalls() {}

  public static void reset(RedisClients admin) {
    admin.send(commands -> commands.configResetstat()).join();
  }

  /** Returns the calls of a command since the reset, including those in scripts. */
  public static long of(RedisClients admin, String command) {
    Matcher calls =
        Pattern.compile("cmdstat_" + command + ":calls=(\\d+)")
            .matcher(admin.send(commands -> commands.info("commandstats")).join());
    return calls.find() ? Long.parseLong(calls.group(1)) : 0;
  }

  /**
   * Returns the calls of all commands since the reset, except those of tests and of Redis itself.
   */
  public static long total(RedisServer server) {
    return Pattern.compile(
            "cmdstat_(?!ping|auth|quit|hello|echo|info|config|client|cluster|replconf)\\S+?:calls=(\\d+)")
        .matcher(server.execute("INFO commandstats", 100_000))
        .results()
        .mapToLong(calls -> Long.parseLong(calls.group(1)))
        .sum();
  }
}
