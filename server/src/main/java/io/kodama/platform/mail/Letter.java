package io.kodama.platform.mail;

/**
 * An e-mail of plain text.
 *
 * @param to an address
 * @param from the name that stands before the server's own address
 */
public record Letter(String to, String from, String subject, String text) {

  /** Without what it says: there are links in it that let people in. */
  @Override
  public String toString() {
    return "Letter[" + to + "]";
  }
}
