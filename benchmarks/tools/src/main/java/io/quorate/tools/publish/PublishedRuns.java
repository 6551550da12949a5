package io.quorate.tools.publish;

import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.input.TomlTable;
import io.quorate.results.run.RecordedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The runs behind the figures of the docs, as {@value #FILE} names them.
 *
 * @param byName the runs by the names that pages use, in the order of the file
 */
record PublishedRuns(Map<String, RecordedRun> byName) {
    static final String FILE = "results/published.toml";

    /** Reads the file of a project, and opens its runs. */
    static PublishedRuns read(final Path home) {
        final TomlTable file =
                TomlTable.parse("a list of runs", FILE, TomlFiles.read(home.resolve(FILE)));
        final Map<String, RecordedRun> runs = new LinkedHashMap<>();
        file.node().propertyNames().forEach(name -> {
            final Path folder =
                    home.resolve(PublishCommand.RECORDED).resolve(file.text(name).orElseThrow());
            if (folder.endsWith(PublishCommand.RECORDED) || !Files.isDirectory(folder)) {
                throw file.wrong(name, "names " + folder + ", which is no recorded run; record one"
                        + " with \"quorate publish RUN\"");
            }
            final Path last = folder.normalize().getFileName();
            if (runs.values().stream().anyMatch(other -> other.path().endsWith(last))) {
                throw file.wrong(name, "names the same run as an earlier line; name each run once");
            }
            final RecordedRun run = RecordedRun.open(folder);
            run.syncWarning().ifPresent(warning -> {
                throw file.wrong(name, "cannot be shown, because " + warning);
            });
            runs.put(name, run);
        });
        return new PublishedRuns(runs);
    }

    List<RecordedRun> all() {
        return List.copyOf(byName.values());
    }

    /** Returns the commits that made the runs. */
    List<String> commits() {
        return all().stream().map(run -> run.info().git().label()).distinct().toList();
    }
}
