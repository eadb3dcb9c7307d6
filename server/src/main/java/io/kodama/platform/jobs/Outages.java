package io.kodama.platform.jobs;

import com.fasterxml.jackson.core.JacksonException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.version.UpgradePendingException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Recognizes the failures that would have happened with any item. */
final class Outages {

  /** Redis and RabbitMQ fail through futures. */
  private static final List<Class<? extends Exception>> TYPES =
      List.of(
          StoreUnavailableException.class,
          IOException.class,
          TimeoutException.class,
          CompletionException.class,
          ExecutionException.class,
          CancellationException.class,
          RejectedExecutionException.class,
          InterruptedException.class,
          UpgradePendingException.class);

  /** PostgreSQL's error classes for a rejected login, and for a missing object or privilege. */
  private static final String SQL_STATES = "(28|3D|3F|42)...";

  private static final int MAX_CAUSES = 20;

  private Outages() {}

  static boolean caused(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(Outages::isOutage);
  }

  private static boolean isOutage(Throwable failure) {
    return switch (failure) {
      case JacksonException _ -> false;
      case SQLException sql -> String.valueOf(sql.getSQLState()).matches(SQL_STATES);
      default -> TYPES.stream().anyMatch(type -> type.isInstance(failure));
    };
  }
}
