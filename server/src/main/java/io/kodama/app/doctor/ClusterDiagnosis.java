package io.kodama.app.doctor;

import io.kodama.app.OldProcess;
import io.kodama.app.Preflight;
import io.kodama.core.feature.ExternalService;
import io.kodama.core.ingest.rabbit.RabbitProbe;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.DatabasePreflight;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.redis.RedisProcessSampleRegistry;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.StartupException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Checks a cluster's RabbitMQ nodes, Redis and processes. */
record ClusterDiagnosis(Config config, InstantSource clock, Diagnosis diagnosis) {

  /** Returns whether any process is running. */
  boolean run(
      Consumer<List<OldProcess>> oldProcesses,
      Consumer<List<UnmetRequirement>> unmet,
      OwnershipDiagnosis ownership) {
    List<String> errors =
        config.rabbitUrls().stream().flatMap(url -> RabbitProbe.test(url).stream()).toList();
    if (errors.isEmpty()) {
      diagnosis.ok("rabbitmq", "");
    } else {
      diagnosis.problem(
          "rabbitmq",
          "%d of %d nodes cannot be used.".formatted(errors.size(), config.rabbitUrls().size()),
          String.join("\n", errors),
          "Start them, or correct rabbit.urls.");
    }
    try (RedisClients redis =
        ExternalService.connect(
            "Redis",
            config.redisUrl(),
            "redis.url",
            () -> RedisClients.connect(config.redisUrl(), config.redisSentinel()))) {
      List<ProcessSample> processes =
          new RedisProcessSampleRegistry(redis, clock).list().toCompletableFuture().join();
      diagnosis.ok("redis", "");
      unmet.accept(Preflight.checkServices(config, redis));
      ownership.readServices(redis);
      processes.forEach(this::checkReadiness);
      checkRoles(processes);
      checkConnections(processes.size());
      oldProcesses.accept(OldProcess.fromSamples(processes));
      return !processes.isEmpty();
    } catch (StartupException | RuntimeException e) {
      diagnosis.problem(
          "redis",
          "Redis cannot be used.",
          String.valueOf(e.getMessage()),
          "See docs/admin/alerts.md#redisisgone.");
      return false;
    }
  }

  private void checkReadiness(ProcessSample process) {
    ProcessSample.Identity identity = process.identity();
    String name =
        "%s (%s; %s)"
            .formatted(
                identity.processId(), String.join(", ", identity.roles()), identity.version());
    List<String> failing = process.condition().failing();
    if (failing.isEmpty()) {
      diagnosis.ok("process", name);
    } else {
      diagnosis.problem(
          "process",
          name + " is not ready: " + String.join(", ", failing),
          "",
          "Check that process's log.");
    }
  }

  private void checkRoles(List<ProcessSample> processes) {
    List<String> missing = new ArrayList<>(List.of("gateway", "api", "worker"));
    processes.forEach(process -> missing.removeAll(process.identity().roles()));
    if (processes.isEmpty()) {
      diagnosis.note("process", "No process is running.");
    } else if (!missing.isEmpty()) {
      diagnosis.problem(
          "process",
          "No process has these roles: " + String.join(", ", missing),
          "",
          "Start a process for each of them.");
    }
  }

  /** Only a note, because the other processes may have smaller pools. */
  private void checkConnections(int processes) {
    DbConfig database = config.db().orElseThrow();
    try {
      int limit = DatabasePreflight.run(database).connectionLimit();
      if (processes > 1 && processes * database.poolSize() > limit) {
        diagnosis.note(
            "connections",
            "PostgreSQL allows %d connections, but %d processes with a db.pool-size of %d can need %d. Lower db.pool-size on gateways and workers, or raise max_connections."
                .formatted(limit, processes, database.poolSize(), processes * database.poolSize()));
      }
    } catch (StoreUnavailableException _) {
      // The database has its own diagnosis.
    }
  }
}
