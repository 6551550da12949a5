package io.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.files.TextFiles;
import io.quorate.internal.threads.ThreadJoiner;
import java.nio.file.Path;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Which way dependencies point. The pure packages are told the time, the disk's progress and the
 * peers' words; they never ask.
 */
class DependencyTest {
    private static final String[] PURE = packages("raft", "detector", "frames", "wire", "messages",
            "port", "abilities");
    private static final String[] ADAPTERS =
            packages("storage", "disk", "memory", "transport", "loopback");

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.quorate");

    /** Everything that waits, blocks, asks the time, or speaks to the world outside. */
    private static final DescribedPredicate<JavaClass> THE_WORLD = resideInAnyPackage(
            "java.util.concurrent..", "java.util.logging..", "java.time..", "java.io..",
            "java.net..", "java.nio.channels..", "java.nio.file..", "org.agrona.concurrent..",
            "org.agrona.nio..")
            .or(belongToAnyOf(Thread.class, ThreadLocal.class, Process.class, Runtime.class,
                    System.Logger.class))
            .and(not(belongToAnyOf(
                    UnsafeBuffer.class, AtomicBuffer.class, AtomicLong.class,  // memory, no thread
                    Path.class)))                                              // a name, no file
            .as("threads, clocks, files, sockets and loggers");

    @Test
    void theCoreStandsOnTheJdkAndAgronaAlone() {
        hold(classes().should().onlyDependOnClassesThat(
                resideInAnyPackage("java..", "javax.management..", "javax.crypto..",
                        "org.agrona..", "io.quorate..")));
    }

    @Test
    void purePackagesKnowNoThreadClockFileSocketOrLogger() {
        hold(noClasses().that().resideInAnyPackage(PURE)
                .should().dependOnClassesThat(THE_WORLD));
    }

    @Test
    void purePackagesAreToldTheTime() {
        hold(noClasses().that().resideInAnyPackage(PURE)
                .should().callMethod(System.class, "nanoTime")
                .orShould().callMethod(System.class, "currentTimeMillis"));
    }

    @Test
    void purePackagesDrawFromASeededGenerator() {
        hold(noClasses().that().resideInAnyPackage(PURE)
                .should().callMethod(Math.class, "random")
                .orShould().callConstructor(SplittableRandom.class)
                .orShould().dependOnClassesThat(belongToAnyOf(Random.class)));
    }

    @Test
    void wireKnowsOnlyItself() {
        hold(noClasses().that().resideInAnyPackage(packages("frames", "wire", "messages"))
                .should().dependOnClassesThat(ourOwnBut("frames", "wire", "messages")));
    }

    @Test
    void portsKnowOnlyTheWireAndKeys() {
        hold(noClasses().that().resideInAnyPackage(packages("port"))
                .should().dependOnClassesThat(ourOwnBut("port", "abilities", "wire", "security")));
    }

    @Test
    void keysKnowNeitherPortsNorNodeNorAdapter() {
        hold(noClasses().that().resideInAnyPackage(packages("security"))
                .should().dependOnClassesThat(ourOwnBut("security", "links")
                        .and(not(belongToAnyOf(FileErrorMessages.class, ThreadJoiner.class,
                                TextFiles.class)))));
    }

    @Test
    void raftKnowsNeitherNodeNorAdapter() {
        hold(noClasses().that().resideInAnyPackage(packages("raft", "detector"))
                .should().dependOnClassesThat(ourOwnBut("raft", "detector", "port", "ports",
                        "frames", "wire", "messages")));
    }

    @Test
    void theNodeMeetsItsAdaptersThroughPortsOnly() {
        hold(noClasses().that().resideInAnyPackage(packages("node"))
                .should().dependOnClassesThat().resideInAnyPackage(ADAPTERS));
    }

    private static void hold(ArchRule rule) {
        rule.check(CORE);
    }

    private static DescribedPredicate<JavaClass> ourOwnBut(String... names) {
        return resideInAnyPackage("io.quorate..")
                .and(not(resideInAnyPackage(packages(names))))
                .and(not(belongToAnyOf(JvmFlags.class)));
    }

    private static String[] packages(String... names) {
        return Stream.of(names).flatMap(
                name -> Stream.of("", "internal.").map(in -> "io.quorate." + in + name + ".."))
                .toArray(String[]::new);
    }
}
