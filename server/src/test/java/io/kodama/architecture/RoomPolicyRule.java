package io.kodama.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.kodama.SharedRows;
import io.kodama.core.rules.RoomAction;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the rules of rooms in RoomPolicy. Exceptions are regular expressions for class names. */
final class RoomPolicyRule {
  private static final Pattern INPUTS =
      Pattern.compile(
          "Room\\.(archived|postsFrom|slowModeSeconds)|Membership\\.role|RoomFacts\\.(?!of$).*|LiveEventAccess\\.(archived|denied)|SendingRuleStore\\.findBlockedWords");

  private static final Map<String, String> INPUT_READERS = SharedRows.ROOM_RULE_READERS.map();

  private static final Pattern WRITES =
      Pattern.compile(
          "IngestLog\\.append|MessageChangeStore\\.apply|RoomStore\\.(create.*|getOrCreateDirect|(put|add|remove)Member|rename|delete)"
              + "|RoomAdminService\\.(rename|set.*|update|delete|transferOwnership)|MembershipService\\.(put|add|remove|changeRole|setDirect)|(Typing|Ephemeral)\\.<init>");

  private static final Map<String, String> UNCHECKED_WRITERS =
      SharedRows.UNCHECKED_ROOM_WRITERS.map();

  private RoomPolicyRule() {}

  /** Returns the reads of a rule's input, from which a second copy of the rule could be built. */
  static Stream<String> findInputReads(JavaClasses classes) {
    return findUses(classes.stream(), INPUTS, INPUT_READERS);
  }

  /** Returns the writes to rooms in classes that name no action. */
  static Stream<String> findUncheckedWrites(JavaClasses classes) {
    return findUses(
        classes.stream().filter(type -> !namesAnAction(type)), WRITES, UNCHECKED_WRITERS);
  }

  private static boolean namesAnAction(JavaClass type) {
    return type.getCodeUnitAccessesFromSelf().stream()
        .anyMatch(access -> access.getTarget().getFullName().contains(RoomAction.class.getName()));
  }

  private static Stream<String> findUses(
      Stream<JavaClass> classes, Pattern members, Map<String, String> exceptions) {
    Pattern excepted =
        Pattern.compile("io\\.kodama\\.(" + String.join("|", exceptions.keySet()) + ")(\\$.*)?");
    return classes
        .filter(type -> !excepted.matcher(type.getName()).matches())
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(
            access ->
                members
                    .matcher(access.getTargetOwner().getSimpleName() + "." + access.getName())
                    .matches())
        .map(JavaAccess::getDescription);
  }
}
