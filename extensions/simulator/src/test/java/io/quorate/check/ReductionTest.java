package io.quorate.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * What the searches leave out changes no verdict: they are held against one that tries every order,
 * on small histories with many unanswered writes, sound and broken ones.
 */
class ReductionTest {
    private static final int HISTORIES = 12_000;
    private static final long STEPS = 1_000_000;
    private static final KeyValueModel MODEL = new KeyValueModel();

    /** The same model, of which the search knows no more than of any. */
    private static final Model<Long, KeyValueCall> ANY = new Model<>() {
        @Override
        public Long initial() {
            return MODEL.initial();
        }

        @Override
        public Long step(final Long state, final KeyValueCall call, final boolean isAnswered) {
            return MODEL.step(state, call, isAnswered);
        }
    };

    private int broken;

    private void compare(final List<Operation<KeyValueCall>> history, final int seed) {
        final boolean isSound = BruteForce.isLinearizable(history, MODEL, MODEL.initial());
        broken += isSound ? 0 : 1;
        assertEquals(isSound, new RegisterSearch(MODEL.initial(), history).run(STEPS)
                == Verdict.Result.LINEARIZABLE, () -> "seed " + seed + ": " + history);
        assertEquals(isSound, new DepthFirstSearch<>(ANY, ANY.initial(), history).run(STEPS)
                == Verdict.Result.LINEARIZABLE, () -> "any model, seed " + seed + ": " + history);
    }

    @Test
    void verdictsAreThoseOfAnExhaustiveSearchWhereFewValuesAreWrittenAgainAndAgain() {
        for (int seed = 1; seed <= HISTORIES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final int values = 2 + random.nextInt(3);
            final List<Operation<KeyValueCall>> history = new ArrayList<>();
            for (int i = 2 + random.nextInt(6); i > 0; i--) {
                final boolean isAnswered = random.nextInt(5) > 1;
                final KeyValueCall call = switch (random.nextInt(isAnswered ? 4 : 2)) {
                    case 0 -> KeyValueCall.put(random.nextInt(values)).answered(0);
                    case 1 -> KeyValueCall.cas(random.nextInt(values), random.nextInt(values))
                            .answered(random.nextInt(2));
                    default -> KeyValueCall.get().answered(random.nextInt(values));
                };
                final long callNs = random.nextInt(40);
                history.add(new Operation<>(i, "k", call, callNs,
                        isAnswered ? callNs + random.nextInt(12) : Operation.NEVER));
            }
            compare(history, seed);
        }
        assertMixed();
    }

    @Test
    void verdictsAreThoseOfAnExhaustiveSearchWhereOneAnswerOfASoundHistoryIsChanged() {
        for (int seed = 1; seed <= HISTORIES; seed++) {
            final List<Operation<KeyValueCall>> history =
                    new Histories(seed, 1, 0.4).legal(7, 1 + seed % 4);
            final SplittableRandom random = new SplittableRandom(seed);
            if (random.nextBoolean()) {
                final int at = random.nextInt(history.size());
                final Operation<KeyValueCall> one = history.get(at);
                final long result = one.call().kind() == KeyValueCall.Kind.GET
                        ? 1 + random.nextInt(8) : 1 - one.call().result();
                history.set(at, new Operation<>(one.client(), one.key(),
                        one.call().answered(result), one.callNs(), one.returnNs()));
            }
            compare(history, seed);
        }
        assertMixed();
    }

    private void assertMixed() {
        assertTrue(broken > HISTORIES / 10 && broken < HISTORIES * 9 / 10,
                broken + " of " + HISTORIES + " are broken");
    }

    /** A third of the answers is only explained by one of the writes that were lost. */
    @Test
    void lostWritesWhoseValuesNobodySawAreTriedAsOne() {
        final History<KeyValueCall> history = new History<>();
        long ns = 0;
        history.called(1, "k", KeyValueCall.put(1), ++ns);
        for (int i = 0; i < 1_000; i++) {
            history.called(2 + i, "k", KeyValueCall.put(10_000 + i), ++ns);
        }
        for (int i = 0; i < 1_000; i++) {
            final KeyValueCall put = KeyValueCall.put(100 + i);
            history.answered(history.called(0, "k", put, ++ns), put.answered(0), ++ns);
            final KeyValueCall swap = KeyValueCall.cas(100 + i, 5_000 + i);
            history.answered(history.called(0, "k", swap, ++ns), swap.answered(0), ++ns);
        }
        final KeyValueCall get = KeyValueCall.get();
        history.answered(history.called(0, "k", get, ++ns), get.answered(1), ++ns);
        final Verdict verdict = Linearizability.check(history.operations(), MODEL, 100_000);
        assertTrue(verdict.isLinearizable(), verdict::toString);
    }

    @Test
    void aLongHistoryTakesAFewStepsAnOperation() {
        final int operations = 300_000;
        final Verdict verdict = Linearizability.check(
                new Histories(3, 5, 0.02).legal(operations, 8), MODEL, operations);
        assertTrue(verdict.isLinearizable() && verdict.steps() < 3 * operations,
                verdict::toString);
    }

    @Test
    void anExcerptShowsTheRunningWriteThatTheReadsContradictEachOtherAbout() {
        final History<KeyValueCall> history = new History<>();
        history.called(9, "k", KeyValueCall.put(7), 5);
        answer(history, KeyValueCall.put(1), 0, 10);
        final int running = history.called(1, "k", KeyValueCall.put(2), 30);
        answer(history, KeyValueCall.get(), 2, 40);
        answer(history, KeyValueCall.get(), 1, 60);
        history.answered(running, KeyValueCall.put(2).answered(0), 90);
        final List<String> excerpt =
                Linearizability.check(history.operations(), MODEL, STEPS).excerpt();
        assertEquals(List.of("put 2", "get -> 2", "get -> 1"), excerpt.subList(0, 3).stream()
                .map(line -> line.substring(line.indexOf(" k ") + 3)).toList());
        assertEquals("(older unanswered operations, omitted because they do not explain the"
                + " violation: 1)",
                excerpt.get(3));
    }

    private static void answer(final History<KeyValueCall> history, final KeyValueCall call,
            final long result, final long ns) {
        history.answered(history.called(2, "k", call, ns), call.answered(result), ns + 10);
    }
}
