package io.kodama.app.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.kodama.platform.config.LogFormat;
import io.kodama.platform.telemetry.LogSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures logging to standard error, as text or as one JSON object per line, and {@link
 * #ANNOUNCEMENTS} to standard output.
 */
final class Logging {

  /**
   * Startup messages for the operator, which scripts also wait for. They are plain sentences, or
   * log objects in JSON format.
   */
  static final Logger ANNOUNCEMENTS = LoggerFactory.getLogger("kodama");

  private static final String FORMAT_PROPERTY = "log.format";

  private Logging() {}

  static void configure(LogFormat format) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    context.putProperty(FORMAT_PROPERTY, format.name());
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);

    // Includes the UTC offset, because a log file may be read in another time zone.
    root.addAppender(
        console(
            context,
            "System.err",
            format,
            "%d{yyyy-MM-dd HH:mm:ss.SSSXXX} %-5level %-18logger{0} %msg %kvp%n%ex"));
    setLevel(org.slf4j.event.Level.INFO);
    // Lettuce logs every reconnect attempt. The Redis adapters log each outage once.
    context.getLogger("io.lettuce.core.protocol").setLevel(Level.ERROR);
    ch.qos.logback.classic.Logger announcements = context.getLogger(ANNOUNCEMENTS.getName());
    announcements.setLevel(Level.INFO);
    announcements.setAdditive(false);
    announcements.addAppender(console(context, "System.out", format, "%msg%n"));
  }

  /** Sets the level of all loggers, except those of announcements and audit entries. */
  static void setLevel(org.slf4j.event.Level configured) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    Level level = Level.convertAnSLF4JLevel(configured);
    context
        .getLogger(Logger.ROOT_LOGGER_NAME)
        .setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN);
    context.getLogger("io.kodama").setLevel(level);
    context.getLogger(LogSettings.AUDIT_LOGGER).setLevel(Level.INFO);
  }

  /** Returns whether every line must be a JSON object. */
  static boolean isJson() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    return LogFormat.JSON.name().equals(context.getProperty(FORMAT_PROPERTY));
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
