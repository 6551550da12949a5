package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;

/**
 * Generates and compiles two versions of a program with many record shapes. The newer one has the
 * changes that docs/embed/typed-commands.md calls safe. What is renamed ends in {@link #RENAMED}.
 */
final class GeneratedRecords implements AutoCloseable {
    static final int SHAPES = 60;
    static final String RENAMED = "Renamed";

    /** A type as both versions declare it. */
    private record Declared(String older, String newer) {
        Declared within(final String pattern) {
            return new Declared(pattern.replace("#", older), pattern.replace("#", newer));
        }
    }

    private static final List<String> PRIMITIVES =
            List.of("byte", "short", "int", "long", "float", "double", "boolean", "char");
    private static final List<String> COMPARABLES = List.of("Byte", "Short", "Integer", "Long",
            "Float", "Double", "Boolean", "Character", "String", "UUID", "BigInteger", "BigDecimal",
            "Instant", "Duration", "LocalDate", "LocalTime", "LocalDateTime", "OffsetTime",
            "OffsetDateTime");
    /** For each primitive, the place of the widest one that it may become. */
    private static final List<Integer> WIDEST = List.of(3, 3, 3, 3, 5, 5, 6, 7);
    private static final List<String> CONTAINERS = List.of("List<#>", "List<#>", "Optional<#>",
            "Optional<Optional<#>>", "Set<#>", "ArrayList<#>", "HashSet<#>", "LinkedHashSet<#>",
            "#[]", "List<? extends #>", "Map<String, #>", "HashMap<Colour, #>", "Map<Figure, #>",
            "LinkedHashMap<Long, #>", "TreeMap<String, #>");
    private static final List<String> SORTED = List.of("TreeSet<#>", "SortedSet<#>",
            "NavigableSet<#>", "SortedMap<#, Long>", "NavigableMap<#, String>");
    private static final String IMPORTS = "import java.math.*; import java.time.*;"
            + " import java.util.*; import io.quorate.typed.StoredAs;\n";

    private final SplittableRandom random;
    private final StringBuilder older = new StringBuilder(IMPORTS + """
            public interface Older {
            enum Colour { RED, GREEN { }, BLUE }
            sealed interface Figure {}
            record Dot() implements Figure {}
            record Line(int length) implements Figure {}
            enum Sign implements Figure { PLUS { } }
            """);
    private final StringBuilder newer = new StringBuilder(IMPORTS + """
            public interface Newer {
            enum Colour { ADDED, RED, @StoredAs("GREEN") GREENRenamed, BLUE }
            sealed interface Figure {}
            record Added() implements Figure {}
            @StoredAs("Dot") record DotRenamed() implements Figure {}
            record Line(Optional<Long> length) implements Figure {}
            enum Sign implements Figure { PLUS }
            """);
    private final URLClassLoader loader;

    GeneratedRecords(final long seed, final Path folder) throws IOException {
        random = new SplittableRandom(seed);
        IntStream.range(0, SHAPES).forEach(this::addRecord);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none",
                "-d", folder.toString(),
                Files.writeString(folder.resolve("Older.java"), older + "}").toString(),
                Files.writeString(folder.resolve("Newer.java"), newer + "}").toString(),
                Files.writeString(folder.resolve("Unit.java"), "package kotlin; public final class"
                        + " Unit { public static final Unit INSTANCE = new Unit(); }").toString()));
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()},
                getClass().getClassLoader());
    }

    Class<?> older(final int shape) throws ClassNotFoundException {
        return loader.loadClass("Older$R" + shape);
    }

    Class<?> newer(final int shape) throws ClassNotFoundException {
        return loader.loadClass("Newer$R" + shape);
    }

    private void addRecord(final int shape) {
        final List<String> before = new ArrayList<>();
        final List<String> after = new ArrayList<>();
        for (int field = random.nextInt(8); field > 0; field--) {
            final Declared type = fieldType(shape);
            final String name = "f" + field;
            if (random.nextInt(5) > 0) {                 // else the newer version adds it
                before.add(type.older + " " + name);
            }
            after.add(random.nextInt(after.size() + 1),
                    random.nextInt(4) > 0 ? type.newer + " " + name
                            : "@StoredAs(\"" + name + "\") " + type.newer + " " + name + RENAMED);
        }
        older.append("record R" + shape + "(" + String.join(", ", before) + ") {}\n");
        newer.append("record R" + shape + "(" + String.join(", ", after) + ") {}\n");
    }

    private Declared fieldType(final int shape) {
        if (random.nextInt(3) > 0) {
            final Declared type = reference(shape);
            return type.older.startsWith("Optional") || random.nextBoolean() ? type
                    : new Declared(type.older, "Optional<" + type.newer + ">");
        }
        final int from = random.nextInt(PRIMITIVES.size());
        final int to = random.nextInt(from, WIDEST.get(from) + 1);
        return new Declared(PRIMITIVES.get(from), any(List.of(PRIMITIVES.get(to),
                COMPARABLES.get(to), "Optional<" + COMPARABLES.get(to) + ">")));
    }

    private Declared reference(final int shape) {
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> reference(shape).within(any(CONTAINERS));
            case 4 -> same(any(COMPARABLES)).within(any(SORTED));
            case 5 -> same(any(PRIMITIVES) + "[]");
            case 6 -> same("R" + random.nextInt(shape + 1));
            case 9 -> new Declared("Map<Integer, Long>", "Map<Long, Long>");
            case 7, 8 -> same(any(List.of("Colour", "Figure", "Period", "kotlin.Unit")));
            default -> same(any(COMPARABLES));
        };
    }

    private static Declared same(final String type) {
        return new Declared(type, type);
    }

    private String any(final List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
