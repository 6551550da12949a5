package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares {@code consensus-core/API.md} with the public types of this module and their marks. */
class ApiPageTest {
    private static final Pattern ROW = Pattern.compile("\\|[^|]*\\| `([a-z.]+)` \\|([^|]*)\\|");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    static Set<String> listed() throws IOException {
        final Set<String> types = new TreeSet<>();
        for (final String line : Files.readAllLines(Path.of("API.md"))) {
            final Matcher row = ROW.matcher(line);
            if (row.matches()) {
                final Matcher name = NAME.matcher(row.group(2));
                while (name.find()) {
                    types.add(row.group(1) + "." + name.group(1));
                }
            }
        }
        return types;
    }

    private static List<JavaClass> publicTypes() {
        return new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.quorate")
                .stream().filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(type -> type.isTopLevelClass() && !type.isEquivalentTo(Internal.class))
                .toList();
    }

    private static boolean isInternal(final JavaClass type) {
        return type.isAnnotatedWith(Internal.class)
                || type.getPackage().isAnnotatedWith(Internal.class);
    }

    @Test
    void everyPublicTypeIsEitherOnThePageOrMarkedAsInternal() throws IOException {
        final Set<String> meantForOthers = publicTypes().stream().filter(type -> !isInternal(type))
                .map(JavaClass::getName).collect(Collectors.toCollection(TreeSet::new));

        assertEquals(String.join("\n", listed()), String.join("\n", meantForOthers),
                "consensus-core/API.md on the left; public types without @Internal on the right");
    }
}
