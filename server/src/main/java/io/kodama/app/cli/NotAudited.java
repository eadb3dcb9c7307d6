package io.kodama.app.cli;

import io.kodama.core.audit.Exemption;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The reason why a command writes nothing to the audit log. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface NotAudited {
  Exemption value();
}
