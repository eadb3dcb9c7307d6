package io.kodama.core.protocol;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The frame types that a client can send. */
final class ClientFrameTypes {

  static final Set<Class<?>> ALL =
      kinds(ClientFrame.class)
          .filter(kind -> kind != ClientFrame.Malformed.class)
          .collect(Collectors.toUnmodifiableSet());

  private ClientFrameTypes() {}

  private static Stream<Class<?>> kinds(Class<?> frame) {
    return frame.isSealed()
        ? Arrays.stream(frame.getPermittedSubclasses()).flatMap(ClientFrameTypes::kinds)
        : Stream.of(frame);
  }
}
