package io.quorate.typed;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Keeps a client's calls from the handler of another class that has the same simple name. The log
 * knows a class by that name alone, so that it can be moved. A name from {@link StoredAs} is always
 * taken as meant. Any thread.
 */
final class NameClaims {
    private final Map<String, Class<?>> owners = new ConcurrentHashMap<>();

    /**
     * Claims a class's name, or throws a {@link CodecException} if it belongs to another class.
     *
     * @param handledClass the class that a member's handler takes; empty if that is not known
     */
    void claim(final Class<?> type, final String handledClass) {
        if (isNamed(type)) {
            return;
        } else if (type.getName().equals(handledClass)) {
            owners.put(StoredNames.of(type), type);
            return;
        }
        final Class<?> handled = handledClass.isEmpty() ? null : find(handledClass, type);
        if (handled != null && isOtherCommand(type, handled)) {
            throw conflict(type, handled);
        }
        final Class<?> owner = owners.computeIfAbsent(StoredNames.of(type), absent -> type);
        if (!owner.getName().equals(type.getName())) {
            throw conflict(type, owner);
        } else if (!handledClass.isEmpty()) {
            Warnings.once(type.getName() + " goes to the handler of " + handledClass + ", as both"
                    + " are stored as " + StoredNames.of(type) + "; " + remedy(type));
        }
    }

    /** Whether a class may be sent without a {@link #claim}. */
    boolean isOwner(final Class<?> type) {
        return isNamed(type) || owners.get(StoredNames.of(type)) == type;
    }

    private static boolean isNamed(final Class<?> type) {
        return type.isAnnotationPresent(StoredAs.class);
    }

    private static Class<?> find(final String name, final Class<?> beside) {
        try {
            return Class.forName(name, false, beside.getClassLoader());
        } catch (final ClassNotFoundException | LinkageError e) {
            return null;
        }
    }

    /**
     * Whether two classes of this program are different commands. A moved class leaves no copy
     * behind, but a test of an update holds two versions: with other fields, or each within its
     * own state machine.
     */
    private static boolean isOtherCommand(final Class<?> type, final Class<?> handled) {
        return !isNamed(handled) && fieldsOf(type).equals(fieldsOf(handled))
                && !(isWithinStateMachine(type) && isWithinStateMachine(handled));
    }

    private static boolean isWithinStateMachine(final Class<?> type) {
        return type.getDeclaringClass() != null
                && TypedStateMachine.class.isAssignableFrom(type.getDeclaringClass());
    }

    private static List<String> fieldsOf(final Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(field -> field.getGenericType().getTypeName() + " " + field.getName())
                .toList();
    }

    private static CodecException conflict(final Class<?> type, final Class<?> other) {
        return new CodecException(type.getName() + " was not sent, because members cannot tell it"
                + " from " + other.getName() + ", which has the same name; " + remedy(type));
    }

    private static String remedy(final Class<?> type) {
        return "if the two are one call, say so with @StoredAs(\"" + StoredNames.of(type)
                + "\"); if not, give it another name there, and a handler";
    }
}
