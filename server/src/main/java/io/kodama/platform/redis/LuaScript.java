package io.kodama.platform.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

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
}
