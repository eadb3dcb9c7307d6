package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.SourceMessage.SourceMention;
import io.kodama.model.Mention;
import io.kodama.model.Mentions;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the mentions in the imported messages of one room. The store cannot: it only resolves the
 * names of current members, and a room gets its members after its messages.
 */
final class ImportMentionResolver {

  private final ImportAccountMatcher accounts;
  private final Map<String, Optional<UserId>> names = new HashMap<>();

  ImportMentionResolver(ImportAccountMatcher accounts, SourceRoom room) {
    this.accounts = accounts;
    for (String member : room.members()) {
      SourceUser person = accounts.sourceUser(member);
      // The texts of a Kodama export keep the usernames of the other server.
      String name =
          person != null && room.own() != null ? person.username() : accounts.username(member);
      UserId user = accounts.userId(member);
      if (name != null && user != null) {
        names.put(ImportUsernames.key(name), Optional.of(user));
      }
    }
    names.put(Mentions.ALL, Optional.empty());
  }

  /** Returns whether the export lists the mentions of this text. */
  static boolean areListed(String text, SourceMessage source) {
    return source.own() != null && source.own().mentions() != null && text.equals(source.text());
  }

  /** Returns the mentions in the text of a message, or in a part of it. */
  List<Mention> resolve(String text, SourceMessage source) {
    List<SourceMention> exported = source.own() == null ? null : source.own().mentions();
    if (exported == null || !areListed(text, source)) {
      return Mentions.resolve(Mentions.findCandidates(text), names);
    }
    List<Mention> mentions = new ArrayList<>();
    int length = text.codePointCount(0, text.length());
    int end = 0;
    for (SourceMention mention : exported) {
      UserId user = mention.user() == null ? null : accounts.userId(mention.user());
      boolean fits =
          end <= mention.from() && mention.from() < mention.to() && mention.to() <= length;
      if (fits && (mention.user() == null || user != null)) {
        mentions.add(new Mention(mention.from(), mention.to(), user));
        end = mention.to();
      }
    }
    return mentions;
  }
}
