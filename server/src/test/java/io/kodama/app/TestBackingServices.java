package io.kodama.app;

import io.kodama.local.ClusterComponent;
import io.kodama.local.PostgresServer;
import io.kodama.local.RabbitNode;
import io.kodama.local.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The RabbitMQ, Redis and PostgreSQL of a cluster whose servers run in the test's process. */
public record TestBackingServices(RabbitNode rabbit, RedisServer redis, PostgresServer postgres)
    implements AutoCloseable {

  public static TestBackingServices start(Path folder) throws IOException {
    TestBackingServices services =
        new TestBackingServices(
            RabbitNode.temporary(Files.createDirectory(folder.resolve("rabbit"))),
            RedisServer.temporary(Files.createDirectory(folder.resolve("redis"))),
            PostgresServer.temporary(Files.createDirectory(folder.resolve("postgres"))));
    services.all().forEach(ClusterComponent::launch);
    services.all().forEach(ClusterComponent::awaitReady);
    return services;
  }

  /** Returns the settings of a server of this cluster, to which the caller may add. */
  public Map<String, String> settings(String name, String roles) {
    Map<String, String> settings = new HashMap<>();
    settings.put("composition", "cluster");
    settings.put("roles", roles);
    settings.put("server.name", name);
    settings.put("db.url", postgres.jdbcUrl());
    settings.put("db.user", postgres.user());
    settings.put("redis.url", redis.uri());
    settings.put("rabbit.urls", rabbit.uri());
    return settings;
  }

  private List<ClusterComponent> all() {
    return List.of(rabbit, redis, postgres);
  }

  @Override
  public void close() {
    all().forEach(ClusterComponent::close);
  }
}
