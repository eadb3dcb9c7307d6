package io.kodama.platform.html;

import java.io.IOException;
import java.io.Serial;

/** A document or its Markdown exceeds a limit. */
public final class HtmlTooLargeException extends IOException {
  @Serial private static final long serialVersionUID = 1;

  public HtmlTooLargeException() {
    super("the document is too large to convert");
  }
}
