package io.kodama.docs;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the constants from which reference pages are generated. */
public final class ServerConstants {

  private static final List<Class<?>> CLASSES =
      ReflectionSupport.findAllClassesInClasspathRoot(
          Path.of("target", "classes").toUri(), _ -> true, _ -> true);

  private ServerConstants() {}

  public static <T> List<T> ofType(Class<T> type) {
    return CLASSES.stream()
        .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
        .filter(
            field ->
                Modifier.isStatic(field.getModifiers()) && type.isAssignableFrom(field.getType()))
        .map(
            field ->
                type.cast(
                    ReflectionSupport.tryToReadFieldValue(field, null)
                        .getOrThrow(IllegalStateException::new)))
        .toList();
  }
}
