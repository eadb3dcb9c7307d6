package io.kodama.app.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.kodama.platform.config.LogFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up the log on standard error: text for people, one JSON object a line for collectors; and
 * {@link #ANNOUNCEMENTS} on standard output.
 */
final class Logging {

  /**
   * What the server says to whoever started it, and programs wait for: the plain sentence, or with
   * JSON an object like the log's.
   */
  static final Logger ANNOUNCEMENTS = LoggerFactory.getLogger("kodama");

  private static final String FORMAT = "log.format";

  private Logging() {}

  static void configure(LogFormat format) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    context.putProperty(FORMAT, format.name());
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    // A terminal shows the time zone of its machine, a file that is read elsewhere does not.
    root.addAppender(
        console(
            context,
            "System.err",
            format,
            "%d{yyyy-MM-dd HH:mm:ss.SSSXXX} %-5level %-18logger{0} %msg %kvp%n%ex"));
    context.getLogger("io.kodama").setLevel(Level.INFO);
    // Reports each of its attempts to reconnect; our own adapters say once that Redis is away.
    context.getLogger("io.lettuce.core.protocol").setLevel(Level.ERROR);
    ch.qos.logback.classic.Logger announcements = context.getLogger(ANNOUNCEMENTS.getName());
    announcements.setLevel(Level.INFO);
    announcements.setAdditive(false);
    announcements.addAppender(console(context, "System.out", format, "%msg%n"));
  }

  /** Whether every line is to be a JSON object. */
  static boolean isJson() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    return LogFormat.JSON.name().equals(context.getProperty(FORMAT));
  }

  private static ConsoleAppender<ILoggingEvent> console(
      LoggerContext context, String target, LogFormat format, String pattern) {
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(context);
    console.setTarget(target);
    console.setEncoder(
        switch (format) {
          case TEXT -> text(context, pattern);
          case JSON -> json(context);
        });
    console.start();
    return console;
  }

  private static Encoder<ILoggingEvent> text(LoggerContext context, String pattern) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern(pattern);
    encoder.start();
    return encoder;
  }

  private static Encoder<ILoggingEvent> json(LoggerContext context) {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setContext(context);
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithContext(false);
    encoder.setWithArguments(false);
    encoder.setWithMessage(false);
    encoder.setWithFormattedMessage(true);
    encoder.start();
    return encoder;
  }
}
