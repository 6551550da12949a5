package io.quorate.benchmarks.process;

import static io.quorate.benchmarks.process.SshTarget.quoted;

import io.quorate.JvmFlags;
import io.quorate.server.cli.BadInputException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Logs in to a host, finds its Java, copies what it lacks of this JVM's class path, and starts a
 * {@link HostAgent} there. The login shell only has to start {@code sh}. That shell stays, and
 * deletes the agent's files however the agent ends. Only a command's first login runs the user's
 * profile, because a profile can start programs; the later ones are given its PATH.
 */
final class SshLogin {
    /** Begins the lines of the script and the agent, to tell them from the login shell's. */
    static final String MARK = "quorate-login ";

    private static final int CHUNK_BYTES = 64 << 10;
    private static final String SCRIPT = """
            say() { printf '\\n%s%s\\n' "$mark" "$*"; }
            fail() { say "error $*"; exit 1; }
            within() { if command -v timeout > /dev/null; then timeout "$@"; else shift; "$@"; fi; }
            clean() {
                cd /
                for pid in $(cat "$work/pids"); do
                    kill -0 "$pid" || rm -rf /dev/shm/quorate-aeron-"$pid"-* \\
                        /dev/shm/quorate-aeron-removed-* /tmp/quorate-aeron-"$pid"-* \\
                        "/tmp/hsperfdata_$(id -un)/$pid"
                done
                rmdir "/tmp/hsperfdata_$(id -un)"
                rm -rf "$work"
            }
            is_recent() {
                [ -f "$1" ] && [ -x "$1" ] || return
                version=$("$1" -XX:-UsePerfData -version < /dev/null 2>&1 |
                    sed -n 's/.*version "\\([0-9][^"]*\\)".*/\\1/p' | head -n 1)
                major=${version%%[!0-9]*}
                found="$found, $1 is version ${version:-unknown}"
                [ "${major:-0}" -ge 25 ]
            }
            find_java() {
                for java; do is_recent "$java" && return; done
                fail "has no Java 25 or newer${found:-, and no other Java}; install one, or" \\
                    "name its bin/java with --hosts-java"
            }
            [ "$(uname -s)" = Linux ] || fail "runs $(uname -s), but members need Linux"
            umask 077
            parent=${parent:-${TMPDIR:-/tmp}}
            case $parent in /*) ;; *) parent=$PWD/${parent#"~/"} ;; esac
            case $parent in *:*) fail "cannot use $parent, because Java treats a colon as a" \\
                "path separator; name another directory with --hosts-dir" ;; esac
            work=$(mktemp -d "$parent/quorate-host-XXXXXXXX") ||
                fail "has no writable directory $parent; name one with --hosts-dir"
            trap 'clean > /dev/null 2>&1' EXIT
            trap 'exit 1' HUP INT PIPE TERM
            login=
            if [ -z "$known" ]; then
                # A pipe would stay open for as long as anything runs that the profile has started.
                within 10 "${SHELL:-sh}" -l -c env < /dev/null > "$work/login" 2> /dev/null
                login=$(sed -n 's/^PATH=//p' "$work/login" | tail -n 1)
                rm -f "$work/login"
            fi
            found=
            if [ -n "$java" ]; then
                is_recent "$java" || fail "has no Java 25 or newer at $java$found; correct" \\
                    "--hosts-java"
            else
                find_java "${JAVA_HOME:-/none}/bin/java" "$(command -v java)" \\
                    "$(PATH=$login; command -v java)" /usr/lib/jvm/*/bin/java /opt/*/bin/java \\
                    "$HOME/.sdkman/candidates/java/current/bin/java"
            fi
            case $java in /*) ;; *) java=$PWD/$java ;; esac
            export PATH="${known:-$PATH${login:+:$login}}" LC_ALL=C.UTF-8 TMPDIR="$work"
            cd "$work" || exit
            copies=${copies:-$work}
            [ -d "$copies" ] || fail "no longer has $copies, as its connection to the command" \\
                "has ended; run the command again with --resume"
            path=
            for name in $names; do
                path=$path${path:+:}$copies/$name
                [ -e "$copies/$name" ] && continue
                say "send $name"
                size=$(within 60 dd bs=1 count=12 2> /dev/null) &&
                    within 900 head -c "$size" > part && [ "$(wc -c < part)" -eq "$size" ] &&
                    mv part "$copies/$name" || {
                    say "error cannot store files in $parent; make room there, or name another" \\
                        "directory with --hosts-dir"
                    within 60 cat > /dev/null
                    exit 1
                }
            done
            # If the agent is killed, its guards need a moment to kill the members.
            "$java" $flags -cp "$path" "$agent" "$copies" || sleep 2
            exit
            """;
    /** The agent is small and quiet, and its standard output carries nothing but frames. */
    private static final List<String> AGENT_FLAGS = List.of("-Xmx128m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr");

    private final SshTarget target;
    private final SshProcess ssh;
    private final List<Path> classPath = CopiedFiles.classPath();
    private final List<String> names = classPath.stream().map(CopiedFiles::name).toList();

    private SshLogin(final SshTarget target) {
        this.target = target;
        ssh = new SshProcess(target.ssh("sh"));
    }

    /**
     * Returns the connection to a new agent on that host.
     *
     * @throws BadInputException with the reason and a remedy
     */
    static AgentConnection to(final SshTarget target) {
        final SshLogin login = new SshLogin(target);
        try {
            login.run();
            return new AgentConnection(target.name(), login.ssh);
        } catch (final IOException e) {
            final String why = login.ssh.whyEnded();
            login.ssh.close();
            throw new BadInputException("cannot use host " + target.name() + " (" + why
                    + "); \"ssh " + target.options().stream().map(each -> each + " ")
                            .collect(Collectors.joining())
                    + target.name() + " true\" must work without a prompt", e);
        } catch (final RuntimeException e) {
            login.ssh.close();
            throw e;
        }
    }

    private void run() throws IOException {
        // The shell reads a group to its end before it runs it, and so takes none of what follows.
        ssh.out.write(("{\n" + variables() + SCRIPT + "}\n").getBytes(StandardCharsets.UTF_8));
        ssh.out.flush();
        for (String said = next(); !said.equals(HostAgent.READY); said = next()) {
            final String rest = said.substring(said.indexOf(' ') + 1);
            if (!said.startsWith("send ") || !names.contains(rest)) {
                throw new BadInputException("host " + target.name() + " " + rest);
            }
            send(CopiedFiles.asOneFile(classPath.get(names.indexOf(rest))));
        }
    }

    private String variables() {
        return String.join("\n", "mark=" + quoted(MARK), "java=" + quoted(target.java()),
                "parent=" + quoted(target.directory()), "copies=" + quoted(target.copies()),
                "known=" + quoted(target.path()),
                "names=" + quoted(String.join(" ", names)), "agent=" + HostAgent.class.getName(),
                "flags=" + quoted(String.join(" ", JvmFlags.list()) + " "
                        + String.join(" ", AGENT_FLAGS)), "");
    }

    private void send(final byte[] file) throws IOException {
        ssh.out.write(String.format(Locale.ROOT, "%012d", file.length)
                .getBytes(StandardCharsets.US_ASCII));
        for (int from = 0; from < file.length; from += CHUNK_BYTES) {
            ssh.out.write(file, from, Math.min(CHUNK_BYTES, file.length - from));
            ssh.onHeard();                               // the host takes what is sent
        }
        ssh.out.flush();
    }

    /** Returns the next line of the script or the agent, without its mark. */
    private String next() throws IOException {
        final ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = ssh.in.read(); next >= 0; next = ssh.in.read()) {
            if (next != '\n') {
                line.write(next);
            } else if (line.toString(StandardCharsets.UTF_8).startsWith(MARK)) {
                ssh.onHeard();
                return line.toString(StandardCharsets.UTF_8).substring(MARK.length());
            } else {
                line.reset();
            }
        }
        throw new EOFException();
    }
}
