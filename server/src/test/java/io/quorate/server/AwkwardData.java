package io.quorate.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates data that a parser or a terminal might act on. A char stands for one byte. */
public final class AwkwardData {
    /** Tests run in a directory that has a pom.xml. */
    static final List<String> STARTS = List.of("", "@", "@@", "@pom.xml", "-", "--", "-h", "-V",
            "-hV", "-1", "--help", "--json", "--timeout", "--timeout=1s", "--other", "\"quoted\"",
            "'", "$'", "${sys:user.home}", "$$", "_NULL_", "null", "%n%s", "get", "a,b", "=", " ");
    private static final List<String> PARTS = List.of("\n", "\r", "\t", " ", "\\", "\\n", "'", "a",
            "\n0 delete a", "\033[2J", "\177", "\302\233", "\342\200\250", "\303\251",
            "\360\237\222\200", "\377", "\355\262\200");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(x..|.)");

    private final SplittableRandom random;

    public AwkwardData(final long seed) {
        random = new SplittableRandom(seed);
    }

    public String next() {
        final StringBuilder data = new StringBuilder(STARTS.get(random.nextInt(STARTS.size())));
        for (int left = random.nextInt(6); left > 0; left--) {
            data.append(random.nextInt(4) == 0 ? Character.toString(random.nextInt(1, 256))
                    : PARTS.get(random.nextInt(PARTS.size())));
        }
        return data.toString();
    }

    String next(final Predicate<String> isWanted) {
        return Stream.generate(this::next).filter(isWanted).findFirst().orElseThrow();
    }

    /** Returns what the parser gets if a process is started with these bytes. */
    static String asArgument(final String data) {
        return new String(data.getBytes(ISO_8859_1), UTF_8);
    }

    public static boolean hasControlCode(final String text) {
        return !text.matches("[^\\p{Cc}\\p{Zl}\\p{Zp}]*");
    }

    /** Reads printed text back, by the rules in the manual. */
    public static String unquote(final String printed) {
        return !printed.startsWith("$'") ? printed
                : ESCAPE.matcher(printed.substring(2, printed.length() - 1))
                        .replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group(1))));
    }

    private static String unescape(final String code) {
        return code.startsWith("x") ? Character.toString(Integer.parseInt(code.substring(1), 16))
                : ("\\" + code).translateEscapes();
    }
}
