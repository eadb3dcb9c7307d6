package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The configuration file that all servers of a cluster share. */
final class ClusterConfigFile {

  private static final String NAME = "kodama.yaml";

  private ClusterConfigFile() {}

  static String flag(Path folder) {
    return "--config=" + folder.resolve(NAME);
  }

  static void write(Path folder, LocalCluster cluster, @Nullable RedisGroup redisGroup) {
    ClusterPlan plan = cluster.plan();
    Map<String, String> values = new TreeMap<>();
    values.put("composition", "cluster");
    values.put("data.dir", folder.resolve("shared").toString());
    values.put("auth.key-file", folder.resolve("shared/keys.json").toString());
    values.put("http.trusted-proxies", "127.0.0.1");
    if (!plan.sizes().ha()) {
      values.put("db.url", cluster.postgres().jdbcUrl());
    } else {
      values.put("db.url", cluster.postgresGroup().jdbcUrl());
      values.put("db.read-url", cluster.postgresGroup().standbyUrl());
    }
    values.put("db.user", PostgresServer.SERVER_ROLE);
    values.put(
        "redis.url", redisGroup == null ? "redis://127.0.0.1:" + plan.redis() : redisGroup.uri());
    values.put(
        "rabbit.urls",
        cluster.rabbits().stream().map(RabbitNode::uri).collect(Collectors.joining(",")));
    if (!plan.cassandra().isEmpty()) {
      values.put(
          "cassandra.nodes",
          plan.cassandra().stream()
              .map(node -> "127.0.0.1:" + node.cql())
              .collect(Collectors.joining(",")));
    }
    // Set separately from the URLs, because rerouted servers get addresses without credentials on
    // their command line.
    values.put("redis.user", "kodama");
    values.put("redis.password", RedisServer.PASSWORD);
    values.put("rabbit.user", "kodama");
    values.put("rabbit.password", "kodama");
    values.putAll(plan.settings());
    // Flat keys are equivalent to nested ones, and YAML accepts JSON string escaping.
    String yaml =
        values.entrySet().stream()
            .map(
                e ->
                    "%s: \"%s\"%n"
                        .formatted(
                            e.getKey(), e.getValue().replace("\\", "\\\\").replace("\"", "\\\"")))
            .collect(Collectors.joining());
    try {
      Files.createDirectories(folder.resolve("shared"));
      Files.writeString(folder.resolve(NAME), yaml);
    } catch (IOException e) {
      throw new LocalClusterException("Failed to write the configuration to " + folder, e);
    }
  }
}
