package io.kodama.core.rest;

import io.kodama.core.audit.AuditAction;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.Permission.Callers;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.version.GatedFeature;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An API operation.
 *
 * @param path relative to {@code /api/v1}, with parameters such as {@code :room_id}
 * @param maxBody the maximum body size in bytes
 * @param deprecatedPath a former path of the operation that is still served, or null
 * @param audit null until it is declared. {@link Api} serves no endpoint without a declaration.
 * @param gate the feature that must be on, or null
 * @param readOnly the fields that the operation does not write, or null
 */
public record Endpoint(
    String method,
    String path,
    Permission permission,
    int maxBody,
    Handler handler,
    @Nullable String deprecatedPath,
    @Nullable AuditDeclaration audit,
    @Nullable GatedFeature gate,
    @Nullable ReadOnlyFields readOnly,
    Workload workload) {

  /**
   * Default maximum body size. Endpoints with a higher limit authenticate the caller before reading
   * the body.
   */
  public static final int DEFAULT_MAX_BODY_BYTES = 256 * 1024;

  /** Maximum body size for administrative endpoints. */
  public static final int ADMIN_MAX_BODY_BYTES = 16 * 1024 * 1024;

  /** Marks a body that the handler reads as a stream. */
  private static final int STREAMED = Integer.MAX_VALUE;

  /** An endpoint without an alias. Only GET and HEAD have a default audit declaration. */
  public Endpoint(String method, String path, Permission permission, int maxBody, Handler handler) {
    this(
        method,
        path,
        permission,
        maxBody,
        handler,
        null,
        method.equals("GET") || method.equals("HEAD") ? Exemption.READ_ONLY : null,
        null,
        null,
        Workload.Pooled.ORDINARY);
  }

  /** Returns a copy that is also served at a deprecated path with the same parameter names. */
  public Endpoint alsoAt(String deprecatedPath) {
    return new Endpoint(
        method,
        path,
        permission,
        maxBody,
        handler,
        deprecatedPath,
        audit,
        gate,
        readOnly,
        workload);
  }

  /** Returns a copy that declares every action that the handler can write to the audit log. */
  public Endpoint audited(AuditAction... actions) {
    AuditDeclaration declared = AuditDeclaration.of(actions);
    return new Endpoint(
        method,
        path,
        permission,
        maxBody,
        handler,
        deprecatedPath,
        declared,
        gate,
        readOnly,
        workload);
  }

  /** Returns a copy that declares why the handler writes nothing to the audit log. */
  public Endpoint notAudited(Exemption reason) {
    return new Endpoint(
        method,
        path,
        permission,
        maxBody,
        handler,
        deprecatedPath,
        reason,
        gate,
        readOnly,
        workload);
  }

  /** Returns a copy that rejects all requests until every process supports the feature. */
  public Endpoint gated(GatedFeature feature) {
    return new Endpoint(
        method,
        path,
        permission,
        maxBody,
        handler,
        deprecatedPath,
        audit,
        feature,
        readOnly,
        workload);
  }

  /** Returns a copy that rejects a change of these fields, which are separated by spaces. */
  public Endpoint readOnly(String fields) {
    return readOnly(ReadOnlyFields.inUpdate(fields));
  }

  public Endpoint readOnly(ReadOnlyFields fields) {
    return new Endpoint(
        method, path, permission, maxBody, handler, deprecatedPath, audit, gate, fields, workload);
  }

  /** Returns a copy that uses the capacity that is reserved for sending messages. */
  public Endpoint sending() {
    return with(Workload.Pooled.SENDING);
  }

  /**
   * Returns a copy whose handler runs with a permit of the {@linkplain ApiRequest#owner request's
   * owner}, instead of a slot of {@code http.max-requests}. {@link Cancellation#current} ends when
   * the client leaves or the handler has run for the deadline.
   */
  public Endpoint expensive(FairShare share, Duration deadline) {
    return with(new Workload.Expensive(share, deadline));
  }

  private Endpoint with(Workload other) {
    return new Endpoint(
        method, path, permission, maxBody, handler, deprecatedPath, audit, gate, readOnly, other);
  }

  /** Returns a copy whose handler runs after a check, which throws to reject the request. */
  Endpoint checking(Consumer<ApiRequest> check) {
    Handler checked =
        request -> {
          check.accept(request);
          return handler.handle(request);
        };
    return new Endpoint(
        method,
        path,
        permission,
        maxBody,
        checked,
        deprecatedPath,
        audit,
        gate,
        readOnly,
        workload);
  }

  /** Returns the method and the path, such as {@code POST /rooms}. */
  public String name() {
    return method + " " + path;
  }

  /** Runs the handler in the endpoint's {@link AuditScope}, and within its share if it has one. */
  public ApiResponse handle(ApiRequest request) {
    if (workload instanceof Workload.Expensive(FairShare share, Duration deadline)) {
      try (var _ = RequestScope.moveTo(share, request.owner())) {
        return Cancellation.current().withTimeout(deadline).call(() -> runHandler(request));
      }
    }
    return runHandler(request);
  }

  private ApiResponse runHandler(ApiRequest request) {
    return new AuditScope(name(), Objects.requireNonNull(audit), request::actor)
        .call(() -> handler.handle(request));
  }

  /** Returns this endpoint and its deprecated alias, if it has one. */
  List<Endpoint> withAlias() {
    return deprecatedPath == null
        ? List.of(this)
        : List.of(
            this,
            new Endpoint(
                method,
                deprecatedPath,
                permission,
                maxBody,
                handler,
                null,
                audit,
                gate,
                readOnly,
                workload));
  }

  /** Returns whether the handler streams the body. */
  boolean isStreamed() {
    return maxBody == STREAMED;
  }

  boolean isImageUpload() {
    return workload == Workload.Pooled.IMAGE_UPLOAD;
  }

  boolean isAdministrative() {
    return permission.callers() == Callers.ADMINISTRATORS;
  }

  /** Returns whether the body is read only after authentication. */
  boolean acceptsLargeBody() {
    return maxBody > DEFAULT_MAX_BODY_BYTES;
  }

  /** Runs on a request thread and may block. */
  @FunctionalInterface
  public interface Handler {

    /**
     * @throws ApiException if the request is rejected
     */
    ApiResponse handle(ApiRequest request);
  }

  /** An endpoint that needs no access token. */
  public static Endpoint unauthenticated(String method, String path, Handler handler) {
    return of(method, path, Permission.PUBLIC, handler);
  }

  public static Endpoint of(String method, String path, Permission permission, Handler handler) {
    int maxBodyBytes =
        permission.callers() == Callers.ADMINISTRATORS
            ? ADMIN_MAX_BODY_BYTES
            : DEFAULT_MAX_BODY_BYTES;
    return new Endpoint(method, path, permission, maxBodyBytes, handler);
  }

  /** An endpoint that accepts an image. The caller is authenticated before a large one is read. */
  public static Endpoint upload(
      String method, String path, Permission permission, int maxBodyBytes, Handler handler) {
    return new Endpoint(method, path, permission, maxBodyBytes, handler)
        .with(Workload.Pooled.IMAGE_UPLOAD);
  }

  /** An endpoint whose handler reads a body of any size from {@link ApiRequest#stream}. */
  public static Endpoint stream(
      String method, String path, Permission permission, Handler handler) {
    return new Endpoint(method, path, permission, STREAMED, handler);
  }
}
