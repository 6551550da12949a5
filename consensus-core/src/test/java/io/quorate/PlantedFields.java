package io.quorate;

import java.lang.reflect.Field;

/** Reads and replaces private fields, so that a test can make a rule of the product wrong. */
public final class PlantedFields {
    private PlantedFields() {
    }

    /** What a field holds; {@code a.b} is the field b of what a holds. */
    public static Object get(final Object owner, final String path) {
        try {
            Object held = owner;
            for (final String name : path.split("\\.", -1)) {
                held = field(held, name).get(held);
            }
            return held;
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Replaces what a field holds, be it final or not. */
    public static void set(final Object owner, final String path, final Object value) {
        final int dot = path.lastIndexOf('.');
        final Object holder = dot < 0 ? owner : get(owner, path.substring(0, dot));
        try {
            field(holder, path.substring(dot + 1)).set(holder, value);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(final Object owner, final String name)
            throws ReflectiveOperationException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Another object of that one's class, by its only constructor. */
    public static Object make(final Object like, final Object... arguments) {
        try {
            final var constructor = like.getClass().getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
