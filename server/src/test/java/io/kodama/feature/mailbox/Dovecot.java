package io.kodama.feature.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.local.ClusterComponent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Dovecot on loopback ports. Every username has a mailbox. */
final class Dovecot extends MailServerProcess {

  static final String PASSWORD = "imap-secret";

  final int port = ClusterComponent.freePort();
  final int lmtpPort = ClusterComponent.freePort();
  private final AtomicInteger mailboxes = new AtomicInteger();

  /**
   * @param lines further configuration
   */
  Dovecot(Path folder, String... lines) throws IOException {
    super(folder);
    Maildir.createDirectory(folder.resolve("mail"));
    try (InputStream template = getClass().getResourceAsStream("/mailbox/dovecot.conf")) {
      Files.writeString(
          Path.of(config()),
          (new String(template.readAllBytes(), UTF_8) + String.join("\n", lines) + "\n")
              .replace("@FOLDER@", folder.toString())
              .replace("@IMAP_PORT@", String.valueOf(port))
              .replace("@LMTP_PORT@", String.valueOf(lmtpPort)));
    }
    start();
  }

  /** Starts the server again after {@link #close}. */
  void start() throws IOException {
    Files.deleteIfExists(folder.resolve("run/master.pid"));
    serve(port, "/usr/sbin/dovecot", "-F", "-c", config());
  }

  Maildir newMailbox() throws IOException {
    return mailbox("box" + mailboxes.incrementAndGet() + "@example.test");
  }

  Maildir mailbox(String address) throws IOException {
    return new Maildir(address, folder.resolve("mail").resolve(address));
  }

  /** Returns the settings that connect Kodama to a mailbox. */
  Map<String, String> settings(Maildir mailbox) {
    return new HashMap<>(
        Map.of(
            "mailbox.host",
            "127.0.0.1",
            "mailbox.port",
            String.valueOf(port),
            "mailbox.security",
            "none",
            "mailbox.address",
            mailbox.address,
            "mailbox.password",
            PASSWORD));
  }

  void setUidValidity(Maildir mailbox, int value) throws Exception {
    run(
        "doveadm",
        "-c",
        config(),
        "mailbox",
        "update",
        "-u",
        mailbox.address,
        "--uid-validity",
        String.valueOf(value),
        "INBOX");
  }

  private String config() {
    return folder.resolve("dovecot.conf").toString();
  }
}
