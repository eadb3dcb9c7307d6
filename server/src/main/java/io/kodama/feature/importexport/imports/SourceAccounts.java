package io.kodama.feature.importexport.imports;

import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/** Looks up users by their source id. */
interface SourceAccounts {
  @Nullable SourceUser sourceUser(String id);

  @Nullable UserId userId(String id);
}
