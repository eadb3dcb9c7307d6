package io.kodama.feature.notifications.store;

import io.kodama.platform.db.Database;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.version.GatedFeature;

/** Applies {@link GatedFeature#LANGUAGES} to writes that must succeed during an upgrade. */
public final class StoredLanguage {

  private StoredLanguage() {}

  /** Returns the tag, or English while a server runs that does not know the language. */
  public static String of(String tag, Database database) {
    return database.versions().allows(GatedFeature.LANGUAGES)
        ? tag
        : Languages.match(tag).legacyTag();
  }
}
