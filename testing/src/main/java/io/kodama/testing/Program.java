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
  /** Dovecot 2.3 with IMAP and LMTP. It needs root. */
  DOVECOT,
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
  /** The server of llama.cpp. */
  LLAMA,
  MICROMAMBA,
  MMDEBSTRAP,
  MOSQUITTO,
  /** Permission to create user and network namespaces, and the tools to configure them. */
  NAMESPACES,
  NGINX,
  OLLAMA,
  PGBOUNCER,
  /** The mail server. It needs root. */
  POSTFIX,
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
  /** eSpeak NG to synthesize speech, FFmpeg to encode it, and Python to convert Whisper. */
  SPEECH,
  /** Permission to mount a tmpfs, which serves as a small disk. It needs root on Linux. */
  TMPFS,
  /** A directory with the trained models that {@code scripts/setup/weights.txt} lists. */
  WEIGHTS,
  /** The server of whisper.cpp. */
  WHISPER;

  /** Returns the name that {@code scripts/programs} uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
