package io.kodama.core.store;

import io.kodama.model.CodePoints;
import io.kodama.model.VisibleText;
import java.util.Locale;
import java.util.regex.Pattern;

/** A profile field that a user, an administrator, an import or a directory can set. */
public enum ProfileField {
  JOB_TITLE(128),
  DEPARTMENT(128),
  PHONE(64);

  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+");

  private final int maxLength;

  ProfileField(int maxLength) {
    this.maxLength = maxLength;
  }

  /** Returns the maximum length in code points. */
  public int maxLength() {
    return maxLength;
  }

  /** Returns the name of the JSON field and of the column. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Converts any text to a valid value. Returns an empty string if nothing visible remains. */
  public String sanitize(String text) {
    String line = VisibleText.normalizeName(CONTROLS.matcher(text).replaceAll(" "));
    String value = CodePoints.truncate(line, maxLength).strip();
    return VisibleText.isBlank(value) ? "" : value;
  }
}
