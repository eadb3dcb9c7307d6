package io.kodama.feature.importexport.imports.mattermost;

import com.fasterxml.jackson.databind.JsonNode;

/** The source ids and roles of Mattermost users. */
final class MattermostUsers {

  private MattermostUsers() {}

  static String id(String username) {
    return "mattermost:" + username;
  }

  /** Mattermost lists roles in one string, separated by spaces. */
  static boolean hasRole(JsonNode holder, String role) {
    return (" " + holder.path("roles").asText("") + " ").contains(" " + role + " ");
  }
}
