package io.quorate.typed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The constants of an enum, or the classes of a sealed interface, under their stored names. */
final class Alternatives {
    private static final ClassValue<Alternatives> OF_CLASSES = new ClassValue<>() {
        @Override
        protected Alternatives computeValue(final Class<?> type) {
            return new Alternatives(type);
        }
    };

    private final Class<?> type;
    private final Map<Object, String> names = new LinkedHashMap<>();
    private final Map<String, List<Object>> byName = new HashMap<>();

    private Alternatives(final Class<?> type) {
        this.type = type;
        if (type.isEnum()) {
            Stream.of(type.getEnumConstants())
                    .forEach(constant -> names.put(constant, StoredNames.of((Enum<?>) constant)));
        } else {
            classesOf(type).forEach(each -> names.put(each, StoredNames.of(each)));
        }
        names.forEach((each, name) -> byName.computeIfAbsent(name, absent -> new ArrayList<>())
                .add(each));
    }

    private static Stream<Class<?>> classesOf(final Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(Alternatives::classesOf)
                : Stream.of(type);
    }

    static Alternatives of(final Class<?> type) {
        return OF_CLASSES.get(type);
    }

    Set<Object> all() {
        return names.keySet();
    }

    /** Returns the name of a constant or class, unless a reader would take it for another. */
    String nameOf(final Object alternative) {
        final String name = names.get(alternative);
        if (name == null) {
            throw new CodecException(type.getName() + " does not list " + alternative
                    + "; seal each interface between the two");
        } else if (!named(name).equals(alternative)) {
            throw ambiguous(name);
        }
        return name;
    }

    /** Returns the constant or class of that name. Old entries mean the first of two constants. */
    Object named(final String name) {
        final List<Object> found = byName.get(name);
        if (found == null) {
            throw new CodecException(type.getName() + " has no "
                    + (type.isEnum() ? "constant " : "class ") + name + "; update this program,"
                    + " or, if it was renamed, give it @StoredAs");
        } else if (found.size() > 1 && !type.isEnum()) {
            throw ambiguous(name);
        }
        return found.get(0);
    }

    private CodecException ambiguous(final String name) {
        return new CodecException(type.getName() + " stores " + byName.get(name) + " under one"
                + " name, " + name + "; give the newer one another by @StoredAs");
    }
}
