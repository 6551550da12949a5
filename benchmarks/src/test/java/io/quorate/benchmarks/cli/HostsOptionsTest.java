package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.process.SshHosts.Traffic;
import io.quorate.benchmarks.process.SshTarget;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class HostsOptionsTest {
    private static List<BenchmarkCase> cases(final String typed) {
        return Planned.asTyped((typed + " -p links=ssh").split(" "));
    }

    /** With that proxy, an ssh that is started by mistake fails without using the network. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run DeployedCommits --hosts a,,b                 | the --hosts entry '' is not a host
            run DeployedCommits --hosts a,-x                 | the --hosts entry '-x' is not a host
            run DeployedCommits --hosts a,b,a=10.0.0.1       | names a twice
            run DeployedCommits                              | --ssh-option needs --hosts
            run DeployedCommits --hosts a --ssh-option Port  | is not KEY=VALUE
            run Restart --hosts a --ssh-option batchmode=no  | cannot be set
            run DeployedCommits --hosts a --ssh-config none  | is not a readable file
            run DeployedCommits --hosts a,b -p nodes=3       | each of its 3 members
            run Restart --hosts a,b                          | each of its 3 members
            run DeployedCommits --hosts a -p links=hosts     | cannot be combined with --hosts
            run DeployedCommits --hosts a --cluster file     | give only one of them
            run StartUp --hosts a,b,c                        | the requests that set up each host
            run FailoverTime --hosts a,b,c                   | starts no members as processes
            compare nodes=3 nodes=5 --hosts a,b,c            | add --benchmark DeployedCommits
            compare nodes=1 nodes=3 --hosts a --benchmark DeployedCommits | each of its 3 members
            """)
    void whatCannotWorkIsRefusedBeforeAnyLogin(final String typed, final String reason) {
        assertRefused(typed + " --ssh-option ProxyCommand=false", reason);
    }

    @Test
    void theLinksOfSshNeedHosts() {
        assertRefused("run DeployedCommits -p links=ssh", "needs your own hosts");
    }

    private static void assertRefused(final String typed, final String reason) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);

        assertEquals(2, new Quorate(out, out).run(typed.split(" ")), said::toString);
        assertTrue(said.toString().contains(reason), said::toString);
    }

    @Test
    void aHostMayHaveAUserAndAnAddress() {
        final HostsOptions options = CommandLine.populateCommand(new HostsOptions(),
                "--hosts=a, me@b=10.0.0.2", "--ssh-option", "Port=2", "--hosts-dir", "/my data");
        final List<String> ssh = List.of("-o", "Port=2");

        assertEquals(List.of(new SshTarget("a", ssh, "", "/my data", "", "", ""),
                new SshTarget("me@b", ssh, "10.0.0.2", "/my data", "", "", "")),
                options.targets());
    }

    @Test
    void hostsThatAreLeftOverAreNoted() {
        assertEquals("DeployedCommits.commit with 3 members uses only the first 3 hosts",
                SshHostLauncher.review(cases("DeployedCommits"), 5).get(0));
    }

    @ParameterizedTest
    @CsvSource({"DeployedCommits -p transport=tcp, TCP", "DeployedCrowd, UDP_BETWEEN_HOSTS",
        "DeployedCommits -p transport.client=tcp, UDP_BETWEEN_HOSTS",
        "'DeployedCommits -p transport=tcp,aeron-udp', UDP_WITH_CLIENT"})
    void theNetworkIsCheckedOnlyForWhatIsSent(final String typed, final Traffic traffic) {
        assertEquals(traffic, SshHostLauncher.traffic(cases(typed)));
    }
}
