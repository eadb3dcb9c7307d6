package io.kodama.bench.scale;

/** The number of processes of each role. */
public record Layout(int gateways, int apis, int workers) {
  /** The most processes of one role that a run starts, and its number of ingest partitions. */
  public static final int MAX_PROCESSES = 8;

  static final Layout MINIMAL = new Layout(1, 1, 1);

  int total() {
    return gateways + apis + workers;
  }

  int count(Role role) {
    return switch (role) {
      case GATEWAY -> gateways;
      case API -> apis;
      case WORKER -> workers;
    };
  }

  Layout with(Role role, int count) {
    return switch (role) {
      case GATEWAY -> new Layout(count, apis, workers);
      case API -> new Layout(gateways, count, workers);
      case WORKER -> new Layout(gateways, apis, count);
    };
  }

  @Override
  public String toString() {
    return gateways + "/" + apis + "/" + workers;
  }
}
