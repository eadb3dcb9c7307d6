package io.kodama.app.cli;

import io.kodama.core.audit.Action;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Every action that a command can write to the audit log. A command has this or {@link NotAudited}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface Audited {
  Action[] value();
}
