package io.kodama.platform.mail;

import jakarta.mail.util.StreamProvider;
import java.util.Properties;
import org.eclipse.angus.mail.util.MailStreamProvider;

/**
 * Makes Angus Mail accept common violations of MIME in incoming email. These system properties
 * affect only parsing, and are read when its classes load. The tests set them in {@code pom.xml}.
 */
public final class MimeProperties {

  private MimeProperties() {}

  public static void configure(Properties system) {
    system.setProperty("mail.mime.parameters.strict", "false");
    system.setProperty("mail.mime.contentdisposition.strict", "false");
    system.setProperty("mail.mime.decodetext.strict", "false");
    system.setProperty("mail.mime.base64.ignoreerrors", "true");
    // Otherwise each header and part searches the class path for this service.
    system.setProperty(StreamProvider.class.getName(), MailStreamProvider.class.getName());
  }
}
