package io.kodama.platform.redis;

import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A Lua script from a resource under {@code /lua}. Every script returns an array.
 *
 * @param name the file name without its extension
 * @param sha1 the digest by which Redis identifies the script
 */
public record LuaScript(String name, String text, String sha1) {

  /** Loads a script from the class path. A missing file indicates a broken build. */
  public static LuaScript load(String name) {
    try (InputStream file = LuaScript.class.getResourceAsStream("/lua/" + name + ".lua")) {
      if (file == null) {
        throw new IllegalStateException("missing script /lua/" + name + ".lua");
      }
      byte[] bytes = file.readAllBytes();
      String sha1 = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(bytes));
      return new LuaScript(name, new String(bytes, StandardCharsets.UTF_8), sha1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-1 is not available in this Java runtime", e);
    }
  }

  /** Sends a command on a connection. */
  interface Sender {
    CompletableFuture<List<Object>> send(
        Function<RedisClusterAsyncCommands<String, byte[]>, CompletionStage<List<Object>>> command);
  }

  /** Sends the digest, and then the text if Redis has not cached it. */
  CompletableFuture<List<Object>> run(Sender sender, List<String> keys, List<?> args) {
    String[] keyArray = keys.toArray(String[]::new);
    byte[][] argArray = args.stream().map(LuaScript::bytes).toArray(byte[][]::new);
    return sender
        .send(redis -> redis.evalsha(sha1, ScriptOutputType.MULTI, keyArray, argArray))
        .exceptionallyCompose(
            failure ->
                cause(failure) instanceof RedisNoScriptException
                    ? sender.send(
                        redis -> redis.eval(text, ScriptOutputType.MULTI, keyArray, argArray))
                    : CompletableFuture.failedFuture(cause(failure)));
  }

  private static byte[] bytes(Object arg) {
    return arg instanceof byte[] raw ? raw : arg.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
