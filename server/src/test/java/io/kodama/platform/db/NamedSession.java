package io.kodama.platform.db;

import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** Opens a database session as another program does. */
public final class NamedSession {
  private NamedSession() {}

  public static Connection open(String applicationName, DbConfig config) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", config.user());
    properties.setProperty("password", config.password());
    properties.setProperty("ApplicationName", applicationName);
    return DriverManager.getConnection(config.url(), properties);
  }
}
