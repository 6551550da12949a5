package io.quorate.studies;

import io.quorate.benchmarks.cli.IgnoredOptions;
import io.quorate.benchmarks.cli.ParameterPreset;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.TextTable;
import io.quorate.results.stats.FigureFormat;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.studies.PaperReproductions.PublishedClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate paper}: published elections, done again in virtual time. */
@Command(name = "paper",
        header = "Reproduces published election results with the real node, in virtual time.",
        synopsisHeading = "%nUsage: ",
        description = """

        raft-16a      Raft paper, figure 16 (top): split votes by the spread of the timeout
        raft-16b      Raft paper, figure 16 (bottom): election time by timeout
        thesis-split  Raft thesis, section 9.2: split votes by latency
        thesis-wan    Raft thesis, section 9.4: elections across a continent
        thesis-open   Raft thesis, sections 9.7 and 10.4: ten questions that it leaves open:
                      clients, first-commit, follower-failure, reconfiguration, compaction,
                      restart, initial-terms, asymmetric-latency, loss, clock-drift
        defaults      the default timeouts of well-known systems

        Prints the results next to the prediction of the thesis' formula, and then each published
        figure with the range that counts as agreement. Exits with code 1 if a result is outside its
        range.
        """,
        footer = """

        Example:
          quorate paper raft-16b --elections 10000
          quorate paper thesis-open --question clients,compaction
          quorate paper thesis-open --question compaction --real""")
final class PaperCommand extends Verb {
    private static final double DEFAULTS_DELAY_MS = 0.05;

    /** What can be reproduced. */
    enum Id {
        /** Figure 16, above. */
        RAFT_16A,
        /** Figure 16, below. */
        RAFT_16B,
        /** Section 9.2. */
        THESIS_SPLIT,
        /** Section 9.4. */
        THESIS_WAN,
        /** Sections 9.7 and 10.4. */
        THESIS_OPEN,
        /** What known systems ship with. */
        DEFAULTS
    }

    private static final Map<String, Id> IDS = Map.of("raft-16a", Id.RAFT_16A, "raft-16b",
            Id.RAFT_16B, "thesis-split", Id.THESIS_SPLIT, "thesis-wan", Id.THESIS_WAN,
            "thesis-open", Id.THESIS_OPEN, "defaults", Id.DEFAULTS);

    @Option(names = "--elections", paramLabel = "N", defaultValue = "3000",
            description = "Elections for each row. Default: ${DEFAULT-VALUE}.")
    private int elections;

    @Option(names = "--question", paramLabel = "Q", split = ",",
            description = "For thesis-open: answers only these questions. Default: all ten.")
    private List<String> questions = List.of();

    @Option(names = "--real", description = "For thesis-open: runs JMH benchmarks on this machine,"
            + " for the questions that have one. Default: virtual time.")
    private boolean isReal;

    @Parameters(paramLabel = "ID", description = "The study to run, from the list above.")
    private String id;

    @Override
    public Integer call() {
        if (!IDS.containsKey(id)) {
            throw new BadInputException("there is no paper " + id + "; did you mean "
                    + TypoSuggestion.to(id, IDS.keySet()) + "?");
        }
        if (elections < 100) {
            throw new BadInputException("--elections must be 100 or more, because tail percentiles"
                    + " need enough samples");
        }
        if (IDS.get(id) == Id.THESIS_OPEN) {
            open(new ThesisQuestionsStudy(questions));
            return ExitCode.OK;
        }
        if (isReal || !questions.isEmpty()) {
            throw new BadInputException("--question and --real are for thesis-open, not " + id);
        }
        final TextTable table = new TextTable().left("setting").right("n").right("median ms")
                .right("mean").right("formula").right("p90").right("p99").right("max")
                .right("one round");
        final PaperReproductions papers = new PaperReproductions(elections,
                row -> table.row(row.name(), row.found().n(),
                        FigureFormat.of(row.found().median()), FigureFormat.of(row.found().mean()),
                        FigureFormat.of(row.model()), FigureFormat.of(row.found().p90()),
                        FigureFormat.of(row.found().p99()), FigureFormat.of(row.found().max()),
                        FigureFormat.percent(row.found().firstRound())));
        final List<PublishedClaim> claims = switch (IDS.get(id)) {
            case RAFT_16A -> papers.raft16a();
            case RAFT_16B -> papers.raft16b();
            case THESIS_SPLIT -> papers.thesisSplit();
            case THESIS_WAN -> papers.thesisWan();
            case THESIS_OPEN, DEFAULTS -> defaults(papers);
        };
        out().println(table);
        return judge(claims);
    }

    private void open(final ThesisQuestionsStudy open) {
        if (isReal) {
            IgnoredOptions.note(spec, "with --real, which runs a fixed number of trials",
                    "--elections");
            open.run(typed(), out());
        } else {
            open.answer(elections, out());
        }
    }

    private static List<PublishedClaim> defaults(final PaperReproductions papers) {
        final List<PublishedClaim> none = new ArrayList<>();
        for (final String name : ParameterPreset.NAMES) {
            if (!name.startsWith("paper-")) {
                final Map<String, String> params = ParameterPreset.of(name).single();
                papers.row(name, VirtualClusterSettings.of(3,
                        Double.parseDouble(params.get("electionTimeoutMinMs")),
                        Double.parseDouble(params.get("electionTimeoutMaxMs")),
                        VirtualClusterSettings.Wire.of(DEFAULTS_DELAY_MS))
                        .heartbeatMs(Double.parseDouble(params.get("heartbeatMs"))));
            }
        }
        return none;
    }

    private int judge(final List<PublishedClaim> claims) {
        if (claims.isEmpty()) {
            out().println("There are no published figures to compare with.");
            out().flush();
            return ExitCode.OK;
        }
        final TextTable table = new TextTable().left("published").right("figure").right("ours")
                .right("agrees within").left("");
        claims.forEach(claim -> table.row(claim.what(), FigureFormat.of(claim.published()),
                FigureFormat.of(claim.ours()), FigureFormat.of(claim.low()) + " .. "
                        + FigureFormat.of(claim.high()), claim.holds() ? "yes" : "NO"));
        out().println(table);
        out().flush();
        return claims.stream().allMatch(PublishedClaim::holds) ? ExitCode.OK : ExitCode.FAILED;
    }
}
