package io.kodama.feature.notes;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.model.UserId;

/** Shared notes and their versions. */
public record NotesFeature(CoreServices core) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new NoteRoutes(versions(), api.messageChanges(), api.access()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addList("note-versions.json", cursor -> versions().listByEditor(user, cursor));
  }

  private NoteVersionStore versions() {
    return new NoteVersionStore(core.database());
  }
}
