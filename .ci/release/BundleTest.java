import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;

/**
 * Reads the bundle of a release, and fails unless it has what Maven Central and users need. The
 * argument is the bundle's file; "mvn -Prelease" runs it last.
 */
final class BundleTest {
    private static final String BOM = "quorate-bom";
    private static final String NONE = "null";           // a program runs on the class path
    /** The libraries and their module names. */
    private static final Map<String, String> MODULES = Map.of(
            "consensus-core", "io.quorate.core",
            "transport-aeron", "io.quorate.transport.aeron",
            "transport-tcp", "io.quorate.transport.tcp",
            "storage-chronicle", "io.quorate.storage.chronicle",
            "quorate-simulator", "io.quorate.sim",
            "quorate-micrometer", "io.quorate.micrometer",
            "quorate-junit", "io.quorate.junit",
            "quorate-locks", "io.quorate.locks",
            "quorate-server", NONE);
    private static final List<String> REQUIRED = List.of("groupId", "artifactId", "version", "name",
            "description", "url", "licenses/license/name", "developers/developer/name", "scm/url",
            "scm/connection");

    private final Map<String, byte[]> files;
    private final List<String> faults = new ArrayList<>();

    private BundleTest(Map<String, byte[]> files) {
        this.files = files;
    }

    public static void main(String[] arguments) throws Exception {
        final BundleTest test = new BundleTest(unzip(Files.readAllBytes(Path.of(arguments[0]))));
        test.run();
        if (!test.faults.isEmpty()) {
            test.faults.forEach(System.err::println);
            System.exit(1);
        }
        System.out.println("the bundle is whole, with " + test.files.size() + " files: "
                + Path.of(arguments[0]).getFileName());
    }

    private void run() throws Exception {
        final Set<String> expected = new TreeSet<>(MODULES.keySet());
        expected.add(BOM);
        final Set<String> found = new TreeSet<>();
        files.keySet().forEach(name -> found.add(name.split("/")[2]));
        expect(found.equals(expected), "the bundle has " + found + " instead of " + expected);
        checkPom(BOM);
        for (final String artifact : MODULES.keySet()) {
            checkPom(artifact);
            checkJar(artifact);
            checkJavadoc(artifact);
            expect(new String(file(BOM, ".pom"), UTF_8).contains(">" + artifact + "<"),
                    "the BOM lacks " + artifact);
        }
        for (final String name : files.keySet()) {
            if (!name.matches(".*\\.(md5|sha\\d+|asc)")) {
                checkSum(name, "md5", "MD5");
                checkSum(name, "sha1", "SHA-1");
                expect(name.contains("-SNAPSHOT/") || files.containsKey(name + ".asc"),
                        name + " has no signature; add -Psign");
            }
        }
    }

    private void checkPom(String artifact) throws Exception {
        final byte[] bytes = file(artifact, ".pom");
        final Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new ByteArrayInputStream(bytes));
        for (final String element : REQUIRED) {
            expect(!text(pom, element).isEmpty(), artifact + ": its POM lacks " + element);
        }
        expect(text(pom, "parent").isEmpty() && !new String(bytes, UTF_8).contains("${"),
                artifact + ": its POM is not flattened");
        expect(text(pom, "version").endsWith("-SNAPSHOT") || !text(pom, "url").contains("example."),
                artifact + ": its url is a placeholder; add -Dquorate.url=...");
        expect(!artifact.equals("storage-chronicle") || text(pom, "dependencies/dependency["
                + "artifactId='chronicle-queue']/exclusions").contains("chronicle-analytics"),
                artifact + ": its POM has lost the exclusions");
    }

    private static String text(Document pom, String path) throws Exception {
        return XPathFactory.newInstance().newXPath().evaluate("/project/" + path, pom).strip();
    }

    private void checkJar(String artifact) throws IOException {
        final Map<String, byte[]> jar = unzip(file(artifact, ".jar"));
        final String module = jar.containsKey("module-info.class")
                ? ModuleDescriptor.read(ByteBuffer.wrap(jar.get("module-info.class"))).name()
                : new Manifest(new ByteArrayInputStream(jar.get("META-INF/MANIFEST.MF")))
                        .getMainAttributes().getValue("Automatic-Module-Name");
        expect(MODULES.get(artifact).equals(String.valueOf(module)),
                artifact + ": its module name is " + module);
        expect(jar.containsKey("META-INF/LICENSE"), artifact + ": its jar lacks the licence");
    }

    /** A package has documentation unless it is internal or has no public type. */
    private void checkJavadoc(String artifact) throws IOException {
        final Map<String, byte[]> sources = unzip(file(artifact, "-sources.jar"));
        final Set<String> pages = unzip(file(artifact, "-javadoc.jar")).keySet();
        expect(pages.contains("index.html"), artifact + ": its javadoc is empty");
        sources.forEach((name, source) -> {
            if (name.endsWith(".java") && new String(source, UTF_8).contains("\npublic ")) {
                final boolean isInternal = name.matches("io/quorate/(internal|server/\\w+)/.*");
                final String page = name.replace(".java", ".html");
                expect(pages.stream().anyMatch(each -> each.endsWith(page)) != isInternal,
                        artifact + ": its javadoc " + (isInternal ? "has " : "lacks ") + page
                                + "; see excludePackageNames in pom.xml");
            }
        });
    }

    private void checkSum(String name, String suffix, String algorithm) throws Exception {
        final String sum = HexFormat.of()
                .formatHex(MessageDigest.getInstance(algorithm).digest(files.get(name)));
        expect(new String(files.getOrDefault(name + "." + suffix, new byte[0]), UTF_8)
                .startsWith(sum), name + " lacks its " + suffix);
    }

    /** The file of that artifact whose name has that ending right after the version. */
    private byte[] file(String artifact, String ending) {
        return files.entrySet().stream()
                .filter(file -> file.getKey().matches("io/quorate/" + artifact + "/.*/" + artifact
                        + "-[\\d.-]+(-RC\\d+)?" + ending.replace(".", "\\.")))
                .map(Map.Entry::getValue).findFirst()
                .orElseThrow(() -> new AssertionError(artifact + " lacks its " + ending));
    }

    private void expect(boolean holds, String otherwise) {
        if (!holds) {
            faults.add(otherwise);
        }
    }

    private static Map<String, byte[]> unzip(byte[] zip) throws IOException {
        final Map<String, byte[]> entries = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.isDirectory()) {
                    entries.put(entry.getName(), in.readAllBytes());
                }
            }
        }
        return entries;
    }
}
