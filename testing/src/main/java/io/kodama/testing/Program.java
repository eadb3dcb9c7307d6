package io.kodama.testing;

import java.util.Locale;

/** An external program that some tests start. {@code scripts/programs} finds and installs them. */
public enum Program {
  AGE,
  ALERTMANAGER,
  CADDY,
  COTURN,
  /** Python with the packages dateutil and holidays. */
  DATEUTIL,
  /** The library libfaketime, which changes the clock of a process. */
  FAKETIME,
  HAPROXY,
  VALGRIND,
  SQUID,
  CLAMD,
  JAVA17,
  /**
   * The test cluster of {@code deploy/check/kubernetes}. It needs root, cgroup v1 and micromamba.
   */
  KUBERNETES,
  MICROMAMBA,
  MMDEBSTRAP,
  MOSQUITTO,
  /** Permission to create user and network namespaces, and the tools to configure them. */
  NAMESPACES,
  NGINX,
  PGBOUNCER,
  /** The system's PostgreSQL, used by local clusters. The embedded one is always available. */
  POSTGRESQL,
  PROMETHEUS,
  PROMTOOL,
  RABBITMQ,
  REDIS,
  /** Samba as an Active Directory domain controller. It needs root. */
  SAMBA,
  /** The OpenLDAP server. */
  SLAPD,
  /** Permission to mount a tmpfs, which serves as a small disk. It needs root on Linux. */
  TMPFS;

  /** Returns the name that {@code scripts/programs} uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
