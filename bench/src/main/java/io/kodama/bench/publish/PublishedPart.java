package io.kodama.bench.publish;

import java.util.List;

/**
 * One row of the results page, which one run of a scenario measures.
 *
 * @param arguments the arguments of {@code ./kodama bench}, for a load that two 2.0 GHz cores
 *     sustain
 * @param smokeArguments the smallest load that yields the same metrics
 * @param metrics the names of the published metrics, separated by spaces
 * @param exhibits the titles of the published charts and tables
 */
record PublishedPart(
    String name,
    String title,
    String arguments,
    String smokeArguments,
    String metrics,
    List<String> exhibits) {

  private static final String WORKDAY_METRICS =
      "users open_room_p95 slowest_p95 bounds_missed cpu_per_action memory";
  private static final String RETAINED_VALUE_METRICS = "offered received p50 p99 redis_commands";
  private static final String CAPACITY_RATES =
      "4000,6000,8000,10000,12000,15000,18000,22000,27000,33000,40000,48000,58000,70000";

  static final List<PublishedPart> ALL =
      List.of(
          new PublishedPart(
              "workday",
              "Workday, embedded",
              "workday --users 7000 --messages 140000 --warm-up 150",
              "workday --users 200 --messages 2000 --warm-up 0 --seconds 5",
              WORKDAY_METRICS,
              List.of("Latency of actions")),
          new PublishedPart(
              "workday-cluster",
              "Workday, cluster",
              "workday --cluster --users 3000 --messages 60000 --warm-up 240 --seconds 40",
              "workday --cluster --gateways 1 --users 100 --messages 1000 --warm-up 0 --seconds 5",
              WORKDAY_METRICS,
              List.of("Latency of actions")),
          new PublishedPart(
              "latency",
              "Latency, embedded",
              "latency --rates 300,1200,2400,4000 --warm-up 50 --seconds 10",
              "latency --users 10 --rates 100,400,1200 --warm-up 0 --seconds 1",
              "delivered_p50_at_1200 delivered_p95_at_1200 delivered_p99_at_1200",
              List.of("Delivery latency")),
          new PublishedPart(
              "capacity",
              "Capacity, embedded",
              "capacity --users 200 --warm-up 40 --seconds 15 --rates " + CAPACITY_RATES,
              "capacity --users 10 --warm-up 3 --seconds 1 --rates 20,40",
              "capacity capacity_p99",
              List.of()),
          new PublishedPart(
              "capacity-cluster",
              "Capacity, cluster",
              "capacity --cluster --users 200 --warm-up 90 --seconds 15 --rates 2000,"
                  + CAPACITY_RATES,
              "capacity --cluster --gateways 1 --users 10 --warm-up 3 --seconds 1 --rates 20,40",
              "capacity capacity_p99",
              List.of("Delivery latency during ramp-up")),
          new PublishedPart(
              "burst",
              "Burst, cluster",
              "burst --cluster --users 200 --warm-up 45",
              "burst --cluster --gateways 1 --users 10 --warm-up 0 --messages 20000",
              "drain_seconds longest_queue refused",
              List.of("Queue lengths")),
          new PublishedPart(
              "connections",
              "Idle connections, embedded",
              "connections --users 19000",
              "connections --users 1500 --seconds 1",
              "online bytes_per_connection warm_connect_rate",
              List.of("Open connections")),
          new PublishedPart(
              "fanout",
              "Fan-out in one room, embedded",
              "fanout --users 10000 --warm-up 15",
              "fanout --users 20 --warm-up 0 --messages 10",
              "members deliveries last_p50 last_p99",
              List.of()),
          new PublishedPart(
              "game",
              "Game rooms of ten players at 20 Hz, cluster",
              "game --cluster --users 300 --warm-up 60",
              "game --cluster --gateways 1 --users 20 --warm-up 0 --seconds 1",
              "rooms " + RETAINED_VALUE_METRICS,
              List.of()),
          new PublishedPart(
              "prices",
              "Price feed at 5 Hz, cluster",
              "prices --cluster --users 10000 --warm-up 40 --seconds 30",
              "prices --cluster --gateways 1 --users 20 --warm-up 0 --seconds 1",
              "watchers " + RETAINED_VALUE_METRICS,
              List.of()),
          new PublishedPart(
              "history",
              "History, embedded",
              "history --messages 1000000 --warm-up 15 --seconds 5",
              "history --messages 2000 --warm-up 0 --seconds 1",
              "messages random_p50 random_p99",
              List.of()),
          new PublishedPart(
              "search",
              "Search, embedded",
              "search --messages 500000 --seconds 5",
              "search --messages 2000 --users 10 --rates 20 --warm-up 0 --seconds 1",
              "messages build rare_words_p99 common_words_p99 two_words_p99 a_number_p99",
              List.of()),
          new PublishedPart(
              "slack",
              "Slack-compatible API, embedded",
              "slack --warm-up 30 --seconds 5",
              "slack --warm-up 0 --seconds 1",
              "concurrent_rate concurrent_p99 sequential_rate",
              List.of()),
          new PublishedPart(
              "idle",
              "Startup and idle memory, embedded, without the packages' AOT cache",
              "idle",
              "idle --seconds 1",
              "startup memory",
              List.of()),
          new PublishedPart(
              "scale",
              "Cost of more processes",
              "scale --parts workers,apis,users,check,gateways --counts 2,8 --users 2000 --warm-up 20 --settle 4 --seconds 15 --idle 3",
              "scale --parts workers,apis,users,check,gateways --counts 1,2 --check 2,1,1 --users 250 --warm-up 0 --settle 0 --seconds 2 --idle 1",
              "gateway_statements_ratio api_statements_ratio worker_statements_ratio prediction_error worst_prediction_error",
              List.of(
                  "Sizing: calculated, not measured",
                  "Shared bottlenecks, first to last: calculated, not measured")),
          new PublishedPart(
              "quota",
              "Gateway scaling",
              "scale --parts quota --max-users 6000 --trials 4 --warm-up 20 --settle 5 --seconds 15",
              "scale --parts quota --max-users 200 --trials 1 --quota 1 --bound 5000 --warm-up 0 --settle 0 --seconds 2",
              "users_on_1 users_on_2 users_on_4 gateway_scaling",
              List.of("Users held by gateways with the same CPU quota")));

  /** Returns this part with its smoke size. */
  PublishedPart smoke() {
    return new PublishedPart(name, title, smokeArguments, smokeArguments, metrics, exhibits);
  }

  List<String> argumentList() {
    return List.of(arguments.split(" "));
  }

  List<String> metricNames() {
    return List.of(metrics.split(" "));
  }
}
