package io.kodama.core.feature;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the other features whose classes a feature uses. {@code ArchitectureTest} checks that
 * the list is exact and has no cycle.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface DependsOn {
  Class<? extends Feature>[] value();
}
