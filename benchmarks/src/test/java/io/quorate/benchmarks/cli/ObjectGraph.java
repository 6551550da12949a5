package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** The objects that some roots lead to, through Quorate's own classes, lists and arrays. */
final class ObjectGraph {
    private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());

    ObjectGraph(final Collection<Object> roots) {
        final List<Object> open = new ArrayList<>(roots);
        while (!open.isEmpty()) {
            final Object next = open.removeLast();
            if (next != null && objects.add(next)) {
                open.addAll(elements(next));
                if (next.getClass().getName().matches("io\\.quorate\\..*(?<!Benchmark)")) {
                    fields(next.getClass()).forEach(field -> open.add(read(field, next)));
                }
            }
        }
    }

    /** Returns the instances of the class with that simple name. */
    Stream<Object> instancesOf(final String name) {
        return objects.stream().filter(each ->
                lineage(each.getClass()).anyMatch(type -> type.getSimpleName().equals(name)));
    }

    /** Follows fields and methods. A step that a list or an array lacks is taken in each item. */
    static Object follow(final Object from, final List<String> steps) {
        return steps.isEmpty() || from == null ? from
                : follow(step(from, steps.get(0)), steps.subList(1, steps.size()));
    }

    private static Object step(final Object from, final String name) {
        if (name.equals("length") && from.getClass().isArray()) {
            return Array.getLength(from);
        }
        if (from instanceof List || from instanceof Object[]) {
            return name.equals("size") ? elements(from).size()
                    : elements(from).stream().map(each -> step(each, name)).toList();
        }
        final Optional<Field> field =
                fields(from.getClass()).filter(each -> each.getName().equals(name)).findFirst();
        if (field.isPresent()) {
            return read(field.get(), from);
        }
        return assertDoesNotThrow(() -> from instanceof Path file ? Files.readString(file)
                : ReflectionSupport.invokeMethod(
                        ReflectionSupport.findMethod(from.getClass(), name).orElseThrow(), from),
                from.getClass() + " " + name);
    }

    private static List<Object> elements(final Object of) {
        return of instanceof List<?> list ? Arrays.asList(list.toArray())
                : of instanceof Object[] array ? Arrays.asList(array) : List.of();
    }

    static Stream<Class<?>> lineage(final Class<?> type) {
        return Stream.iterate(type, Objects::nonNull, Class::getSuperclass);
    }

    static Stream<Field> fields(final Class<?> type) {
        return lineage(type).flatMap(each -> Stream.of(each.getDeclaredFields())).filter(field ->
                !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    }

    static Object read(final Field field, final Object of) {
        return assertDoesNotThrow(() -> field.get(of));
    }
}
