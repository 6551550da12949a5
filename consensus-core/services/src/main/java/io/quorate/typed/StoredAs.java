package io.quorate.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name in the log of a class, a record's field or an enum's constant. Give it the old name when
 * you rename one, so that the entries written before still open.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface StoredAs {
    /** The name under which the annotated element is stored. */
    String value();
}
