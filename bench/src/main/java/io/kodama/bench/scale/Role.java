package io.kodama.bench.scale;

import java.util.Locale;

/** A kind of process that can be added. API servers also have the push role. */
enum Role {
  GATEWAY("gateways", Part.GATEWAYS, Resource.GATEWAY_CPU),
  API("API servers", Part.APIS, Resource.API_CPU),
  WORKER("workers", Part.WORKERS, Resource.WORKER_CPU);

  final String label;
  final Part part;
  final Resource cpu;

  Role(String label, Part part, Resource cpu) {
    this.label = label;
    this.part = part;
    this.cpu = cpu;
  }

  String kind() {
    return name().toLowerCase(Locale.ROOT);
  }
}
