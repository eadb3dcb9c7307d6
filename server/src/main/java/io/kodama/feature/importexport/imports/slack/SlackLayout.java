package io.kodama.feature.importexport.imports.slack;

import io.kodama.feature.importexport.imports.ImportArchive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classifies the files of an export by name. A workspace export has its lists at the root and one
 * folder for each conversation. An Enterprise Grid export has the shared conversations at the root
 * and a complete workspace export under each {@code teams/NAME/}.
 */
public final class SlackLayout {

  static final String CHANNELS = "channels.json";
  static final String DIRECT = "dms.json";
  static final List<String> ROOMS = List.of(CHANNELS, "groups.json", "mpims.json", DIRECT);
  static final List<String> USERS = List.of("users.json", "org_users.json");

  private static final Pattern WORKSPACE_FILE = Pattern.compile("(teams/[^/]++/)([^/]++)");
  private static final Pattern DAY_FILE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d\\.json");

  /** Slack's export has no file contents; slackdump adds them in one of these two layouts. */
  private static final Pattern UPLOAD =
      Pattern.compile("(?:^|/)(?:__uploads/([^/]++)/|attachments/(F[A-Z0-9]++)-)");

  private final ImportArchive archive;
  private final SortedSet<String> workspaces = new TreeSet<>(Set.of(""));
  private final Set<String> folders = new HashSet<>();
  private final List<String> dayFiles = new ArrayList<>();
  private final Map<String, String> uploads = new HashMap<>();

  SlackLayout(ImportArchive archive) {
    this.archive = archive;
    for (String file : archive.names()) {
      Matcher upload = UPLOAD.matcher(file);
      Matcher inWorkspace = WORKSPACE_FILE.matcher(file);
      int slash = file.lastIndexOf('/');
      if (upload.find()) {
        uploads.putIfAbsent(upload.group(upload.group(1) == null ? 2 : 1), file);
      } else if (slash > 0 && DAY_FILE.matcher(file.substring(slash + 1)).matches()) {
        dayFiles.add(file);
        folders.add(folder(file));
      } else if (inWorkspace.matches() && isList(inWorkspace.group(2))) {
        workspaces.add(inWorkspace.group(1));
      }
    }
  }

  /** Returns the files with these names at the root and in each workspace, in that order. */
  List<String> find(List<String> names) {
    return workspaces.stream()
        .flatMap(workspace -> names.stream().map(name -> workspace + name))
        .filter(archive::has)
        .toList();
  }

  boolean hasSeveralWorkspaces() {
    return workspaces.stream().filter(prefix -> !prefix.isEmpty()).count() > 1;
  }

  /** Returns {@code teams/NAME/} for a path in a Grid workspace, and otherwise "". */
  String workspaceOf(String path) {
    String prefix = path.substring(0, path.indexOf('/', "teams/".length()) + 1);
    return workspaces.contains(prefix) ? prefix : "";
  }

  /** Returns the files with the messages of one conversation on one day. */
  List<String> dayFiles() {
    return dayFiles;
  }

  static String folder(String day) {
    return day.substring(0, day.lastIndexOf('/'));
  }

  boolean hasMessages(String folder) {
    return folders.contains(folder);
  }

  /** Returns the path of an uploaded file that is part of the export. */
  Optional<String> upload(String fileId) {
    return Optional.ofNullable(uploads.get(fileId));
  }

  /** Returns whether a file with this name identifies a Slack export. */
  public static boolean isList(String file) {
    return USERS.contains(file) || ROOMS.contains(file);
  }
}
