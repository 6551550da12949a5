package io.quorate.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * docs/CONFIGURATION.md is written from the settings themselves. After a change, run this with
 * {@code -Dquorate.docs=write} and look at what git says.
 */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../..", "docs", "CONFIGURATION.md");

    private static final String AERON = """

            ## Keys of aeron-udp and aeron-ipc

            All of them are optional. A client that is given the file uses them too.

            | key | range | default | meaning |
            |---|---|---|---|
            | `transport.aeron.mtu` | 256B to 65504B, a multiple of 32B | `1408B`; with \
            `aeron-ipc` `32KiB` | Bytes of a datagram. The default fits any Ethernet. On a \
            network with jumbo frames, `8KiB` saves work for each byte. It does not limit a \
            batch of entries or commands, which has up to 64 KiB. |
            | `transport.aeron.offload` | auto or off | `auto` | Whether one system call sends \
            or receives many datagrams, where Linux and the network device can do that. The \
            datagrams on the wire are the same. It needs the JVM flag \
            `--add-opens=java.base/sun.nio.ch=ALL-UNNAMED`; without the flag, a warning says so \
            once. |
            | `transport.aeron.threading` | invoker or shared | `invoker` | Which thread runs \
            the embedded media driver: that of the member or client, or a thread of its own. A \
            thread of its own adds a hand-over to each message, and takes the system calls off \
            the member's thread. Setting `transport.aeron.idle` selects `shared`. |
            | `transport.aeron.idle` | backoff or yield or spin | `backoff` | What the driver's \
            own thread does while there is no work. With `backoff` it sleeps until a datagram \
            arrives or a message is to be sent, and for 1 ms at most. |
            | `transport.aeron.directory` | a path |  | The directory of a media driver that runs \
            by itself. Unless given, one is embedded. |
            """;

    @Test
    void thePageIsWhatTheSettingsSay() throws IOException {
        if ("write".equals(System.getProperty("quorate.docs"))) {
            Files.writeString(PAGE, page());
        }
        assertEquals(page(), Files.readString(PAGE),
                "run mvn -pl :core-node -am test -Dtest=ConfigurationPageTest"
                        + " -Dquorate.docs=write and commit the page");
    }

    private static String page() {
        final StringBuilder page = new StringBuilder("""
                # Configuration

                A node is told what it is by a `.properties` file, or by the same keys in code
                (`NodeConfig.builder()`). Each key stands once; an unknown one is refused.
                Durations carry a unit of `ns`, `us`, `ms`, `s` or `min`, sizes of `B`, `KiB`, `MiB`
                or `GiB`.

                ```properties
                cluster.id = 1
                member.id = 1
                member.1 = alpha.example:9001
                member.2 = beta.example:9001
                member.3 = gamma.example:9001
                directory = /var/lib/quorate/1
                bootstrap = true
                ```

                Each start of `quorate node` prints the absolute directory, and whether it found the
                member's files there or began a new member.

                ## How values are written

                | in the file | is read as |
                |---|---|
                | `directory = /data   # our disk` | `/data`: a comment begins with `#` behind \
                a blank, and in a path has a blank behind the `#` too |
                | `directory = "/disk #1/data"` | `/disk #1/data`: quotes, single or double, \
                are left out, and a `#` between them is no comment |
                | `directory = ~/data` | `data` in the user's home directory |
                | `directory = ${DATA}/1` | the variable of the environment, or the system \
                property, of that name; an unknown or empty one is refused |
                | `directory = C:\\\\data` or `C:/data` | `C:\\data`: a backslash stands twice; \
                a single one takes the meaning of `\\ : = # ! ; , " ' $ ~ %` or a blank away, \
                and is refused in front of a letter. Hosts other than Windows refuse such paths |

                What could mean another path is refused with its line. Where a member's files lie in
                a directory that is named exactly like the text, comment and all, that one is
                opened, with a warning.

                Files may be in UTF-8, or in UTF-16 or UTF-32 with a byte-order mark, and lines may
                end as on any system. The same holds for the files of scenarios and presets, which
                are TOML and have quotes and escapes of their own.

                ## Keys

                | key | range | default | meaning |
                |---|---|---|---|
                """);
        for (final Setting<?> setting : Settings.ALL) {
            page.append("| `").append(setting.key()).append("` | ").append(setting.range())
                    .append(" | ").append(setting.defaultText() == null ? ""
                            : "`" + setting.defaultText() + "`")
                    .append(" | ").append(setting.meaning()).append(" |\n");
        }
        return page.append("| `transport.*` | | | An option of the transport, which names those"
                + " that it knows. |\n").append(AERON).toString();
    }
}
