package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares {@code consensus-core/API.md} with what this module exports. */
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
        types.removeIf(type -> type.matches("io.quorate.(sim|check)\\..*"));     // the simulator
        return types;
    }

    @Test
    void everyPublicTypeIsEitherOnThePageOrInAnInternalPackage() throws IOException {
        final Set<String> meantForOthers = new ClassFileImporter().importPath("target/classes")
                .stream().filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(JavaClass::isTopLevelClass).map(JavaClass::getName)
                .filter(name -> !name.startsWith("io.quorate.internal."))
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(String.join("\n", listed()), String.join("\n", meantForOthers),
                "consensus-core/API.md on the left; the public types on the right");
    }

    @Test
    void theModuleExportsThePackagesOfThePage() throws IOException {
        final ModuleDescriptor module = ModuleFinder.of(Path.of("target/classes")).findAll()
                .iterator().next().descriptor();

        assertEquals(
                listed().stream().map(type -> type.substring(0, type.lastIndexOf('.')))
                        .collect(Collectors.toSet()),
                module.exports().stream().filter(export -> !export.isQualified())
                        .map(ModuleDescriptor.Exports::source).collect(Collectors.toSet()));
    }
}
