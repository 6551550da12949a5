package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.input.MemberSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Generates the table of docs/benchmarks/PARAMETERS.md from the benchmarks, but for its meanings.
 * With {@code -Dquorate.record=true} it rewrites the page.
 */
class ParametersPageTest {
    private static final Path PAGE = Path.of("../docs/benchmarks/PARAMETERS.md");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| Parameter \\|.*\n(\\|.*\n)+");
    private static final int NAMED_MAX = 3;

    @Test
    void thePageHasEveryParameterThatIsNoSettingOfAMember() throws IOException {
        final String page = Files.readString(PAGE);
        final String table = TABLE.matcher(page).results().findFirst().orElseThrow().group();
        final String wanted = "| Parameter | Meaning | Benchmarks |\n|---|---|---|\n"
                + BenchmarkCatalogue.paramNames().stream()
                        .filter(name -> MemberSettings.keyOf(name).isEmpty())
                        .map(name -> "| `" + name + "` | " + meaning(name, table) + " | "
                                + benchmarks(name) + " |\n").collect(Collectors.joining());
        if (Boolean.getBoolean("quorate.record")) {
            Files.writeString(PAGE, page.replace(table, wanted));
        } else {
            assertEquals(wanted, table, "rewrite the page with -Dquorate.record=true");
        }
    }

    private static String meaning(final String name, final String table) {
        return table.lines().filter(row -> row.startsWith("| `" + name + "` |"))
                .map(row -> row.split("\\|", -1)[2].strip()).findFirst()
                .orElseThrow(() -> new AssertionError("add a row with the meaning of " + name));
    }

    private static String benchmarks(final String name) {
        final List<String> all = BenchmarkCatalogue.matching(List.of(), List.of()).stream()
                .filter(each -> BenchmarkCatalogue.defaults(each).containsKey(name))
                .map(each -> BenchmarkCatalogue.shortName(each).replaceFirst("\\..*", ""))
                .distinct().sorted().toList();
        return all.size() > NAMED_MAX ? all.size() + " of them" : String.join(", ", all);
    }
}
