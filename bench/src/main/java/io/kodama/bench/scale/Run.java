package io.kodama.bench.scale;

/**
 * One measured workday.
 *
 * @param actions per second
 * @param load the costs per second under load
 * @param idle the costs per second while the users are connected and do nothing; measured only in
 *     the series of a role
 */
record Run(
    Part part,
    Layout layout,
    int users,
    double actions,
    double p95Millis,
    long errors,
    Costs load,
    Costs idle) {

  double perAction(Resource resource) {
    return load.of(resource) / actions;
  }

  double perActionWithoutIdle(Resource resource) {
    return (load.of(resource) - idle.of(resource)) / actions;
  }
}
