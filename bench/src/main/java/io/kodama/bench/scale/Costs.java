package io.kodama.bench.scale;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Counters, or their rates per second, by the name of a process or a service. */
record Costs(Map<String, Map<Cost, Double>> components) {

  static Costs none() {
    return new Costs(new TreeMap<>());
  }

  void add(String component, Cost cost, double value) {
    components
        .computeIfAbsent(component, _ -> new EnumMap<>(Cost.class))
        .merge(cost, value, Double::sum);
  }

  /** Returns NaN if the cost was not measured. */
  double of(String component, Cost cost) {
    return components.getOrDefault(component, Map.of()).getOrDefault(cost, Double.NaN);
  }

  double of(Resource resource) {
    return components.keySet().stream()
        .filter(name -> name.startsWith(resource.kind))
        .mapToDouble(name -> of(name, resource.cost))
        .sum();
  }

  Costs multiplyCpu(double factor) {
    Costs result = none();
    components.forEach(
        (name, costs) ->
            costs.forEach(
                (cost, value) ->
                    result.add(name, cost, cost == Cost.CPU ? value * factor : value)));
    return result;
  }

  Costs ratesSince(Costs earlier, double seconds) {
    Costs rates = none();
    components.forEach(
        (name, costs) ->
            costs.forEach(
                (cost, value) -> {
                  double before = earlier.of(name, cost);
                  rates.add(name, cost, (Double.isNaN(before) ? value : value - before) / seconds);
                }));
    return rates;
  }
}
