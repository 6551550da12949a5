package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.port.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No type of {@code consensus-core/API.md}, no manual and no example leads to an internal type. */
class PublicSurfaceTest {
    private static final List<JavaClass> ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.quorate").stream()
            .toList();
    private static final List<JavaClass> SURFACE =
            ALL.stream().filter(type -> isVisible(type) && !isInternal(type)).toList();
    private static final Set<String> INTERNAL_NAMES = internalNames();
    /** A comment, then the annotations and the first word of what it describes. */
    private static final Pattern COMMENT =
            Pattern.compile("(?s)/\\*\\*(.*?)\\*/\\s*((?:@\\w+(?:\\([^)]*\\))?\\s*)*)(\\w+)");
    private static final Pattern IN_COMMENT =
            Pattern.compile("\\{@(?:link|linkplain|code)[\\s*]+(?:[a-z]+\\.)*([A-Z]\\w+)");
    private static final Pattern USE = Pattern.compile(
            "\\b([A-Z]\\w+)\\.(?!java|md)\\w|new ([A-Z]\\w+)\\(|import io.*\\.(\\w+);");
    private static final Pattern OPTIONAL =
            Pattern.compile("Optional: a \\{@link [\\w.]*StateMachine}");

    private final Set<String> found = new TreeSet<>();

    private static Set<String> internalNames() {
        final Set<String> names = ALL.stream()
                .filter(type -> type.isTopLevelClass() && isVisible(type) && isInternal(type))
                .map(JavaClass::getSimpleName).collect(Collectors.toSet());
        SURFACE.forEach(type -> names.remove(type.getSimpleName()));
        return names;
    }

    private static boolean isPublic(final HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }

    private static boolean isVisible(final JavaClass type) {
        return isPublic(type) && type.getEnclosingClass().map(PublicSurfaceTest::isVisible)
                .orElse(true);
    }

    private static boolean isInternal(final JavaClass type) {
        return type.getPackageName().startsWith("io.quorate.internal.");
    }

    private void look(final Path file, final Pattern pattern, final String text) {
        final Matcher name = pattern.matcher(text);
        while (name.find()) {
            for (int group = 1; group <= name.groupCount(); group++) {
                if (INTERNAL_NAMES.contains(name.group(group))) {
                    found.add(file.getFileName() + " -> " + name.group(group));
                }
            }
        }
    }

    @Test
    void noCommentOfAPublicTypeOrMemberPointsToAnInternalType() throws IOException {
        for (final JavaClass type : SURFACE.stream().filter(JavaClass::isTopLevelClass).toList()) {
            final Path source = sourceOf(type.getName());
            final Matcher comment = COMMENT.matcher(Files.readString(source));
            while (comment.find()) {
                final boolean isShown = comment.group(3).matches("public|protected|[A-Z_]+")
                        || type.isInterface();
                if (isShown && !comment.group(1).contains("@hidden")) {
                    look(source, IN_COMMENT, comment.group(1));
                }
            }
        }

        assertEquals("", String.join("\n", found));
    }

    @Test
    void noManualAndNoExampleUsesAnInternalType() throws IOException {
        for (final String place : List.of("README.md", "docs", "examples")) {
            try (Stream<Path> files = Files.walk(Path.of("..", place))) {
                for (final Path file : files.filter(PublicSurfaceTest::isForUsers).toList()) {
                    look(file, USE, Files.readString(file));
                }
            }
        }

        assertEquals("", String.join("\n", found));
    }

    @Test
    void theCommentOfStateMachineNamesEachOptionalInterface() throws IOException {
        final String comment = Files.readString(sourceOf(StateMachine.class.getName()));
        final List<String> optional = new ArrayList<>();
        for (final JavaClass type : SURFACE.stream().filter(JavaClass::isTopLevelClass).toList()) {
            if (OPTIONAL.matcher(Files.readString(sourceOf(type.getName()))).find()) {
                optional.add(type.getSimpleName());
            }
        }

        assertTrue(optional.contains("LaunchListener"), optional.toString());
        assertEquals(List.of(),
                optional.stream().filter(name -> !comment.contains(name + "}, ")).toList());
    }

    private static Path sourceOf(final String type) {
        return Path.of("src/main/java", type.replace('.', '/') + ".java");
    }

    /** The pages in docs/internals describe the inside. */
    private static boolean isForUsers(final Path file) {
        return file.toString().matches(".*\\.(md|java)")
                && !file.getParent().endsWith("internals");
    }
}
