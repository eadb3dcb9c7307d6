package io.kodama.feature.signin.oidc;

import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.stringList;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.RepeatedSettingsGroup;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Settings for one identity provider. There can be several, each with its id in the keys: {@code
 * openid.company.issuer} and {@code openid.google.issuer}.
 */
public final class OpenIdProviderSettings {

  public static final RepeatedSettingsGroup<OpenIdProviderConfig> GROUP =
      new RepeatedSettingsGroup<>("openid", id -> new OpenIdProviderSettings(id).section);

  private static final Pattern GROUP_AND_ROOM = Pattern.compile("(.+)=(\\d{1,18})");

  private final SettingsGroup<OpenIdProviderConfig> section = new SettingsGroup<>(this::read);
  private final String id;
  private final Setting<String> name;
  private final Setting<String> issuer;
  private final Setting<String> clientId;
  private final Setting<String> clientSecret;
  private final Setting<List<String>> scopes;
  private final Setting<List<String>> domains;
  private final Setting<String> groupsClaim;
  private final Setting<Map<String, List<Long>>> rooms;
  private final Setting<String> adminGroup;

  private OpenIdProviderSettings(String id) {
    this.id = id;
    String prefix = "openid." + id + ".";
    name =
        section.add(
            prefix + "name",
            "",
            matching("[^\\p{Cntrl}]{0,60}", "up to 60 characters"),
            "What the button says people sign in with. For each company's sign-in (OpenID Connect)"
                + " choose a word of small letters and digits in the place of `ID`; these settings"
                + " stand in a file or the environment, not in flags.");
    issuer =
        section.add(
            prefix + "issuer",
            "",
            matching(
                "|https://[^\\s?#]+|http://(localhost|127\\.0\\.0\\.1|\\[::1\\])[^\\s?#]*",
                "such as https://login.example.com/realms/staff"),
            "The provider's address, as it writes it itself. The address to enter there is"
                + " `/sign-in/ID` on this server.");
    clientId =
        section.add(prefix + "client-id", "", text(), "What the provider calls this server.");
    clientSecret =
        section.secret(
            prefix + "client-secret", "", "What this server shows it with, if anything.");
    scopes =
        section.add(
            prefix + "scopes",
            "openid,profile,email",
            stringList(),
            "What the provider is asked for; some tell groups only when asked.");
    domains =
        section.add(
            prefix + "domains",
            "",
            stringList(),
            "Only people with a verified address there may come, such as example.com. Needed with"
                + " providers where everybody can have an account, such as Google.");
    groupsClaim =
        section.add(
            prefix + "groups-claim",
            "groups",
            text(),
            "Where the provider says who is in which group.");
    rooms =
        section.add(
            prefix + "rooms",
            "",
            groupsAndRooms(),
            "Groups and the ids of the rooms that they lead into, at each sign-in.");
    adminGroup =
        section.add(prefix + "admin-group", "", text(), "Whoever is in it administers the server.");
  }

  private OpenIdProviderConfig read(SettingValues v) {
    for (Setting<String> needed : List.of(issuer, clientId)) {
      if (v.get(needed).isEmpty()) {
        v.reject(needed.key() + ": it is missing, and nobody can sign in there without it");
      }
    }
    String displayName = v.get(name).strip();
    return new OpenIdProviderConfig(
        id,
        displayName.isEmpty() ? id : displayName,
        v.get(issuer),
        v.get(clientId),
        v.get(clientSecret),
        v.get(scopes),
        v.get(domains).stream().map(domain -> domain.toLowerCase(Locale.ROOT)).toList(),
        v.get(groupsClaim),
        v.get(rooms),
        v.get(adminGroup));
  }

  private static SettingType<Map<String, List<Long>>> groupsAndRooms() {
    return new SettingType<>(
        "a list such as sales=18236051738700",
        text -> {
          Map<String, List<Long>> rooms = new TreeMap<>();
          for (String one : stringList().parser().apply(text)) {
            Matcher pair = GROUP_AND_ROOM.matcher(one);
            if (!pair.matches()) {
              throw new IllegalArgumentException();
            }
            rooms
                .computeIfAbsent(pair.group(1).strip(), _ -> new ArrayList<>())
                .add(Long.valueOf(pair.group(2)));
          }
          return rooms;
        });
  }
}
