package io.kodama.platform.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks RabbitMQ against Kodama's requirements. */
public final class RabbitPreflight {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitPreflight.class);

  private RabbitPreflight() {}

  /** Blocks. Reports nothing while RabbitMQ is unavailable. */
  public static List<UnmetRequirement> run(List<String> urls, String clientName) {
    List<UnmetRequirement> unmet = new ArrayList<>();
    try {
      RabbitConnection broker = new RabbitConnector(urls, clientName).connect("preflight");
      try {
        checkVersion(String.valueOf(broker.connection().getServerProperties().get("version")))
            .ifPresent(unmet::add);
        checkPermissions(broker).ifPresent(unmet::add);
      } finally {
        broker.close();
      }
    } catch (IOException | ShutdownSignalException | UnusableBrokerException e) {
      LOG.debug("Failed to check RabbitMQ", e);
    }
    return unmet;
  }

  static Optional<UnmetRequirement> checkVersion(String version) {
    return version.matches("3\\.\\d\\..*")
        ? Optional.of(
            new UnmetRequirement(
                Requirement.RABBITMQ_VERSION, "RabbitMQ " + version + " is not supported."))
        : Optional.empty();
  }

  /** Uses each permission on a queue that RabbitMQ deletes with the connection. */
  private static Optional<UnmetRequirement> checkPermissions(RabbitConnection broker)
      throws IOException {
    String queue = "kodama.preflight." + UUID.randomUUID();
    Channel channel = broker.openChannel();
    // A memory or disk alarm blocks a publisher until it ends.
    broker.connection().addBlockedListener(_ -> broker.forceClose(), () -> {});
    try {
      channel.queueDeclare(queue, false, true, true, Map.of("x-queue-type", "classic"));
      channel.basicPublish("", queue, null, new byte[0]);
      channel.basicGet(queue, true);
      return Optional.empty();
    } catch (IOException | ShutdownSignalException e) {
      if (!channel.isOpen()
          && channel.getCloseReason().getReason() instanceof AMQP.Channel.Close close
          && close.getReplyCode() == AMQP.ACCESS_REFUSED) {
        return Optional.of(
            new UnmetRequirement(
                Requirement.RABBITMQ_PERMISSIONS,
                "The RabbitMQ user lacks a permission (%s)."
                    .formatted(close.getReplyText().replace(queue, "kodama.*"))));
      }
      throw e;
    }
  }
}
