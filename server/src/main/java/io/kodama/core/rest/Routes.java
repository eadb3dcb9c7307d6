package io.kodama.core.rest;

import io.kodama.core.audit.AuditDeclaration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A group of related endpoints. */
public interface Routes {

  List<Endpoint> endpoints();

  /** Returns how to compare read-only fields that the reader of their resource does not return. */
  default List<CurrentValues.Comparison> comparisons() {
    return List.of();
  }

  /** Returns the endpoints of this group that other endpoints can include. */
  default List<Part> parts() {
    return List.of();
  }

  /**
   * Returns the audit declarations by operation.
   *
   * @throws IllegalStateException if an operation has none
   */
  default Map<String, AuditDeclaration> auditDeclarations() {
    return endpoints().stream()
        .collect(
            Collectors.toMap(
                Endpoint::name,
                endpoint -> AuditDeclaration.require(endpoint.audit(), endpoint.name())));
  }
}
