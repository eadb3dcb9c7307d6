package io.kodama.bench.scale;

import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.target.ProcessCpu;
import io.kodama.local.ClusterComponent;
import io.kodama.local.LocalCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Measures the costs of a cluster from outside its processes. */
final class CostMeter implements AutoCloseable {
  private static final String STATEMENTS =
      """
      SELECT pg_get_userbyid(userid), sum(calls), sum(shared_blks_hit + shared_blks_read)
      FROM bench.pg_stat_statements(false) GROUP BY userid
      """;
  private static final Pattern REDIS_COMMANDS = Pattern.compile("total_commands_processed:(\\d+)");
  private static final int MAX_INFO_LENGTH = 65_536;

  private final LocalCluster cluster;
  private final Connection database;
  private final Map<Long, String> names = new HashMap<>();

  /** Creates a meter for the cluster's current layout. */
  CostMeter(ScaleCluster scaled) throws SQLException {
    cluster = scaled.local();
    for (Role role : Role.values()) {
      scaled
          .processes(role)
          .forEach(process -> names.put(ScaleCluster.pid(process), process.name()));
    }
    database = scaled.database().connect();
  }

  /** Returns the costs per second of the coming period. */
  Costs measure(Duration period) throws SQLException {
    long start = System.nanoTime();
    Costs before = read();
    Waiting.sleep(period.minusNanos(System.nanoTime() - start));
    double seconds = (System.nanoTime() - start) / 1e9;
    return read().ratesSince(before, seconds);
  }

  private Costs read() throws SQLException {
    Costs costs = Costs.none();
    readCpu(costs);
    readStatements(costs);
    String info = cluster.redis().execute("INFO stats", MAX_INFO_LENGTH);
    costs.add(
        cluster.redis().name(),
        Cost.REDIS_COMMANDS,
        Double.parseDouble(
            REDIS_COMMANDS.matcher(info).results().findFirst().orElseThrow().group(1)));
    for (TcpConnection connection :
        TcpConnection.to(cluster.redis().port(), cluster.rabbit().port())) {
      String name = names.get(connection.pid());
      if (name != null) {
        boolean isRedis = connection.servicePort() == cluster.redis().port();
        Cost cost = isRedis ? Cost.REDIS_BYTES : Cost.RABBIT_BYTES;
        costs.add(name, cost, (double) connection.bytes());
        costs.add(
            isRedis ? cluster.redis().name() : cluster.rabbit().name(),
            cost,
            (double) connection.bytes());
      }
    }
    return costs;
  }

  private void readCpu(Costs costs) {
    costs.add(
        MachineSpeed.GENERATOR,
        Cost.CPU,
        (double) ProcessCpu.own(ProcessHandle.current()).toMillis());
    names.forEach(
        (pid, name) -> {
          ProcessHandle process =
              ProcessHandle.of(pid).orElseThrow(() -> new ScenarioException(name + " has exited."));
          Duration jit = ProcessCpu.jit(process);
          costs.add(name, Cost.JIT, (double) jit.toMillis());
          costs.add(name, Cost.CPU, (double) ProcessCpu.total(process).minus(jit).toMillis());
        });
    for (ClusterComponent service :
        List.of(cluster.postgres(), cluster.redis(), cluster.rabbit())) {
      for (ProcessHandle process : ProcessCpu.processes(service)) {
        costs.add(service.name(), Cost.CPU, (double) ProcessCpu.total(process).toMillis());
      }
    }
  }

  private void readStatements(Costs costs) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery(STATEMENTS)) {
      while (row.next()) {
        if (names.containsValue(row.getString(1))) {
          for (String name : List.of(row.getString(1), cluster.postgres().name())) {
            costs.add(name, Cost.STATEMENTS, row.getDouble(2));
            costs.add(name, Cost.BUFFERS, row.getDouble(3));
          }
        }
      }
    }
  }

  /** Divides the measured Redis commands among the processes by their shares during a task. */
  void divideRedisCommands(Costs rates, Runnable task) {
    Map<Integer, Integer> sample = RedisMonitor.commandsDuring(cluster.redis(), task);
    double weight =
        rates.of(Resource.REDIS_COMMANDS)
            / Math.max(1, sample.values().stream().mapToInt(Integer::intValue).sum());
    for (TcpConnection connection : TcpConnection.to(cluster.redis().port())) {
      String name = names.get(connection.pid());
      if (name != null) {
        rates.add(
            name, Cost.REDIS_COMMANDS, weight * sample.getOrDefault(connection.localPort(), 0));
      }
    }
  }

  @Override
  public void close() throws SQLException {
    database.close();
  }
}
