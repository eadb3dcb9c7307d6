package io.kodama.core.rest;

import io.kodama.core.rest.Permission.Callers;

/**
 * One call of the API.
 *
 * @param path with parameters as {@code :room_id}, below {@code /api/v1}
 * @param maxBody in bytes
 */
public record Endpoint(
    String method, String path, Permission permission, int maxBody, Handler handler) {

  /** Largest body of an ordinary call; of a larger one the caller is authenticated first. */
  public static final int ORDINARY_BODY = 256 * 1024;

  /** Largest body of an administrator's call. */
  public static final int ADMIN_BODY = 16 * 1024 * 1024;

  /** Of a body that its handler reads itself, as it comes. */
  private static final int STREAMED = Integer.MAX_VALUE;

  /** Whether the handler reads the body itself, however long that takes. */
  boolean isStreamed() {
    return maxBody == STREAMED;
  }

  /** Whether the body is read only when it is known whose it is. */
  boolean takesMuch() {
    return maxBody > ORDINARY_BODY;
  }

  /** Runs on a virtual thread and may block. */
  @FunctionalInterface
  public interface Handler {

    /**
     * @throws Problem when the call is not granted
     */
    Answer handle(Call call);
  }

  /** An endpoint that needs no access token. */
  public static Endpoint open(String method, String path, Handler handler) {
    return of(method, path, Permission.PUBLIC, handler);
  }

  public static Endpoint of(String method, String path, Permission permission, Handler handler) {
    int maxBody = permission.callers() == Callers.ADMINISTRATORS ? ADMIN_BODY : ORDINARY_BODY;
    return new Endpoint(method, path, permission, maxBody, handler);
  }

  /** An endpoint that accepts a small file. The caller is authenticated before it is read. */
  public static Endpoint upload(
      String method, String path, Permission permission, int maxBody, Handler handler) {
    return new Endpoint(method, path, permission, maxBody, handler);
  }

  /** An endpoint whose handler reads a body of any size from {@link Call#stream}. */
  public static Endpoint stream(
      String method, String path, Permission permission, Handler handler) {
    return new Endpoint(method, path, permission, STREAMED, handler);
  }
}
