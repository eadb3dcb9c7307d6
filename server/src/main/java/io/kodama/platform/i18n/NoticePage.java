package io.kodama.platform.i18n;

/** An HTML page with a title and one paragraph, which works without the web app. */
public record NoticePage(Language language, String title, String text) {

  public String html() {
    return html("");
  }

  /**
   * @param controls trusted HTML that follows the paragraph
   */
  public String html(String controls) {
    return """
        <!doctype html>
        <html lang="%1$s" dir="%2$s">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>%3$s</title>
        <main style="font:1rem/1.6 system-ui;max-width:32em;margin:4em auto;padding:1em;overflow-wrap:anywhere">
        <h1>%3$s</h1><p>%4$s</p>%5$s</main>
        </html>
        """
        .formatted(
            language.tag(),
            language.isRightToLeft() ? "rtl" : "ltr",
            escape(title),
            escape(text),
            controls);
  }

  /** Escapes the content of an element. */
  public static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }
}
