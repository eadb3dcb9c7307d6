package io.kodama;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/**
 * Captures Kodama's log output while it is open. May also capture the output of other tests in the
 * JVM.
 */
public final class LogCapture implements AutoCloseable {

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final Queue<String> fields = new ConcurrentLinkedQueue<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.kodama");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
          fields.add(String.valueOf(event.getKeyValuePairs()));
        }
      };

  public LogCapture() {
    appender.setContext(logger.getLoggerContext());
    appender.start();
    logger.addAppender(appender);
  }

  public List<String> messages() {
    return List.copyOf(lines);
  }

  /** Returns all messages and their structured fields as one string. */
  public String fullText() {
    return lines + " " + fields;
  }

  @Override
  public void close() {
    logger.detachAppender(appender);
  }
}
