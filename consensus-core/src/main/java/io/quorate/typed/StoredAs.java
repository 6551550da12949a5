package io.quorate.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name in the log of a class, a record's field or an enum's constant. Give it the old name when
 * you rename one, so that the entries written before still open.
 *
 * <p>Without it, a class is stored under its simple name. Use it also to tell two classes with the
 * same simple name apart. Most such clashes are caught:
 * <ul>
 * <li>A state machine refuses two handlers with the same name.
 * <li>A client refuses to send a second class under a name that it has used.
 * <li>A client refuses to send a class to the handler of another, if it can load both and they have
 *     the same fields. It makes an exception if each is declared inside a state machine, because a
 *     test of an update has two such versions.
 * </ul>
 *
 * <p>In other cases a client cannot tell a different command from one that has moved, so it sends
 * the call and logs a warning. It never refuses a call because of its name if either class has this
 * annotation.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface StoredAs {
    /** The name under which the annotated element is stored. */
    String value();
}
