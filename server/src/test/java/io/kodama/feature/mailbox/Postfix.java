package io.kodama.feature.mailbox;

import io.kodama.local.ClusterComponent;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Properties;

/**
 * Postfix for example.test, with the alias support.NAME@ for each mailbox NAME@. It delivers to
 * Dovecot over LMTP, and to {@link #DIRECT} by itself. It has no transport to any other host.
 */
final class Postfix extends MailServerProcess {

  static final String DIRECT = "direct@example.test";

  private final int port = ClusterComponent.freePort();

  Postfix(Path folder, Dovecot dovecot) throws Exception {
    super(folder);
    Path config = Files.createDirectory(folder.resolve("config"));
    Files.createDirectory(folder.resolve("queue"));
    Files.writeString(
        config.resolve("main.cf"),
        """
        compatibility_level = 3.6
        queue_directory = %1$s/queue
        data_directory = %1$s/data
        myhostname = mx.example.test
        mydestination =
        inet_interfaces = 127.0.0.1
        inet_protocols = ipv4
        smtpd_peername_lookup = no
        smtpd_relay_restrictions = reject_unauth_destination
        default_transport = discard
        relay_transport = discard
        alias_maps =
        in_flow_delay = 0
        recipient_delimiter = +
        virtual_mailbox_domains = example.test
        virtual_alias_maps = regexp:%1$s/config/aliases
        virtual_transport = lmtp:inet:127.0.0.1:%2$d
        lmtp_host_lookup = native
        smtpd_reject_unlisted_recipient = no
        transport_maps = inline:{%4$s=virtual:}
        virtual_mailbox_base = %3$s/mail
        virtual_mailbox_maps = inline:{%4$s=%4$s/}
        virtual_uid_maps = static:65534
        virtual_gid_maps = static:65534
        """
            .formatted(folder, dovecot.lmtpPort, dovecot.folder, DIRECT));
    Files.writeString(
        config.resolve("master.cf"),
        """
        127.0.0.1:%d inet n - n - - smtpd
        cleanup unix n - n - 0 cleanup
        qmgr unix n - n 300 1 qmgr
        rewrite unix - - n - - trivial-rewrite
        bounce unix - - n - 0 bounce
        defer unix - - n - 0 bounce
        trace unix - - n - 0 bounce
        discard unix - - n - - discard
        retry unix - - n - - error
        virtual unix - n n - - virtual
        lmtp unix - - n - - lmtp
        anvil unix - - n - 1 anvil
        scache unix - - n - 1 scache
        proxymap unix - - n - - proxymap
        """
            .formatted(port));
    Files.writeString(config.resolve("aliases"), "/^support\\.(.+)$/ $1\n");
    // Postfix waits while its configuration is less than a second old.
    for (String name : List.of("main.cf", "master.cf")) {
      Files.setLastModifiedTime(config.resolve(name), FileTime.fromMillis(0));
    }
    run("/usr/sbin/postfix", "-c", config.toString(), "post-install", "create-missing");
    serve(port, "/usr/lib/postfix/sbin/master", "-c", config.toString());
  }

  void send(TestEmail email, String... recipients) throws Exception {
    send(email.bytes(), recipients);
  }

  /** Sends the bytes as they are, in one SMTP transaction. */
  void send(byte[] email, String... recipients) throws Exception {
    Properties properties = new Properties();
    properties.put("mail.smtp.from", "sender@customer.test");
    properties.put("mail.smtp.localhost", "customer.test");
    properties.put("mail.smtp.timeout", "60000");
    Session session = Session.getInstance(properties);
    MimeMessage message =
        new MimeMessage(session) {
          @Override
          public void writeTo(OutputStream out, String[] ignoredHeaders) throws IOException {
            out.write(email);
          }
        };
    try (Transport transport = session.getTransport("smtp")) {
      transport.connect("127.0.0.1", port, null, null);
      transport.sendMessage(message, InternetAddress.parse(String.join(",", recipients)));
    }
  }
}
