package io.quorate;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public type, a method, or a whole package that only Quorate's own modules should use. It
 * may change in any release. {@code consensus-core/API.md} lists what is meant for others.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.PACKAGE, ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD,
    ElementType.FIELD})
public @interface Internal {
}
