package io.quorate.typed;

import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Asks the members whether they can read a command. Any thread.
 *
 * <p>The leader refuses each command that it cannot read, but it does not
 * know the programs of the other members. So all members are asked before the first use of each
 * {@link CborTreeBuilder.Feature}, unless all have this client's types. Other commands wait for no
 * check, because the untyped commands of the same client would overtake them. The exception is a
 * class that may differ from the members', if a wrapper hides it from the leader.
 */
final class MemberChecks {
    private static final ResponseFormat.Check NO_ANSWER = new ResponseFormat.Check(null, 0, "", "");

    private final QuorateClient client;
    private final NameClaims names = new NameClaims();
    private final NameClaims queryNames = new NameClaims();
    /** What all members that answered have read, for each class of commands. */
    private final Map<Class<?>, Set<CborTreeBuilder.Feature>> accepted = new ConcurrentHashMap<>();
    private final Set<Class<?>> sameEverywhere = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> differing = ConcurrentHashMap.newKeySet();
    private volatile boolean hasAnswer;
    private volatile boolean isUnvalidated;

    MemberChecks(final QuorateClient client) {
        this.client = client;
    }

    /** Whether all members have been asked about everything that a command uses. */
    boolean isAccepted(final EncodedCall command) {
        final Set<CborTreeBuilder.Feature> features = accepted.get(command.type);
        return sameEverywhere.contains(command.type)
                || features != null && features.containsAll(command.features);
    }

    /** Whether the leader is known to refuse what it cannot decode. */
    boolean isValidated() {
        return hasAnswer && !isUnvalidated;
    }

    /** Whether a command can be sent without {@link #askOne}. */
    boolean isKnownCommand(final EncodedCall command) {
        return isAccepted(command) && names.isOwner(command.type)
                && !(isUnvalidated && differing.contains(command.type));
    }

    /** Whether a query can be sent without {@link #claimName}. */
    boolean isKnownQuery(final EncodedCall query) {
        return queryNames.isOwner(query.type);
    }

    /** Returns a test for the commands that use all that was new in a refused one. */
    Predicate<EncodedCall> like(final EncodedCall refused) {
        final Set<CborTreeBuilder.Feature> fresh = new HashSet<>(refused.features);
        fresh.removeAll(accepted.getOrDefault(refused.type, Set.of()));
        return other -> other.type == refused.type && !fresh.isEmpty()
                && other.features.containsAll(fresh);
    }

    /** Fails if a member would pass a query to the handler of another class. */
    CompletableFuture<Void> claimName(final EncodedCall query, final ReadLevel level) {
        return client.calls().readUncopied(level, RequestFormat.probe(query.request.name()))
                .thenAccept(reply -> queryNames.claim(query.type, read(reply).handledClass()));
    }

    /** Fails if the member that is asked cannot read a command. */
    CompletableFuture<Void> askOne(final EncodedCall command) {
        return client.calls().checkCommand(ReadLevel.LOCAL, command.request.check())
                .thenAccept(reply -> {
                    final ResponseFormat.Check answer = read(reply);
                    if (answer.error() != null) {
                        throw new CodecException(answer.error());
                    }
                    names.claim(command.type, answer.handledClass());
                    compareTypes(command, answer);
                });
    }

    private ResponseFormat.Check read(final Reply reply) {
        final ResponseFormat.Check answer = ResponseFormat.Check.read(reply.bytes());
        if (answer.format() >= ResponseFormat.Check.UNVALIDATED) {
            isUnvalidated = true;
        }
        hasAnswer = true;
        return answer;
    }

    private void compareTypes(final EncodedCall command, final ResponseFormat.Check answer) {
        if (answer.format() > 0 && (answer.digest().isEmpty()
                || !answer.digest().equals(TypeDigest.of(command.type)))) {
            differing.add(command.type);
        }
    }

    /** Fails if any member that answers cannot read a command. */
    CompletableFuture<Void> askAll(final EncodedCall command) {
        return client.calls().checkCommandEverywhere(command.request.check())
                .thenAccept(replies -> {
                    replies.forEach((member, reply) -> {
                        final ResponseFormat.Check answer = answerIn(reply);
                        compareTypes(command, answer);           // any of them may lead
                        if (answer.error() != null) {
                            throw new CodecException(answer.error() + " (member " + member + ")");
                        }
                    });
                    final String digest = TypeDigest.of(command.type);
                    if (!digest.isEmpty() && replies.values().stream()
                            .allMatch(reply -> answerIn(reply).digest().equals(digest))) {
                        sameEverywhere.add(command.type);
                    } else {
                        accepted.computeIfAbsent(command.type,
                                absent -> ConcurrentHashMap.newKeySet())
                                .addAll(command.features);
                    }
                });
    }

    private ResponseFormat.Check answerIn(final Reply reply) {
        if (reply.outcome() == Outcome.ANSWERED) {
            return read(reply);
        }
        // A refusal with an index names a missing right, which tells nothing of the command.
        return reply.outcome() != Outcome.REFUSED || reply.index() != 0 ? NO_ANSWER
                : new ResponseFormat.Check("nothing was executed, because the check of the command"
                        + " failed: " + reply.text(), 0, "", "");
    }

    /**
     * Keeps a client's calls from the handler of another class that has the same simple name. The
     * log knows a class by that name alone, so that it can be moved. A name from {@link StoredAs}
     * is always taken as meant. Any thread.
     */
    private static final class NameClaims {
        private final Map<String, Class<?>> owners = new ConcurrentHashMap<>();

        /**
         * Claims a class's name, or throws a {@link CodecException} if it belongs to another class.
         *
         * @param handledClass the class that a member's handler takes; empty if that is not known
         */
        void claim(final Class<?> type, final String handledClass) {
            if (isOwner(type)) {
                return;
            } else if (type.getName().equals(handledClass)) {
                owners.put(StoredNames.of(type), type);
                return;
            }
            if (!handledClass.isEmpty() && !isOtherVersion(type, find(handledClass, type))) {
                throw conflict(type, handledClass);
            }
            final Class<?> owner = owners.computeIfAbsent(StoredNames.of(type), absent -> type);
            if (!owner.getName().equals(type.getName())) {
                throw conflict(type, owner.getName());
            }
        }

        /** Whether a class may be sent without a {@link #claim}. */
        boolean isOwner(final Class<?> type) {
            return isNamed(type) || owners.get(StoredNames.of(type)) == type;
        }

        private static boolean isNamed(final Class<?> type) {
            return type.isAnnotationPresent(StoredAs.class);
        }

        private static Class<?> find(final String name, final Class<?> beside) {
            try {
                return Class.forName(name, false, beside.getClassLoader());
            } catch (final ClassNotFoundException | LinkageError e) {
                return null;
            }
        }

        /**
         * Whether the handler's class is known to be meant: it has chosen the name, or each of the
         * two lies within its own state machine, as in a test of an update.
         */
        private static boolean isOtherVersion(final Class<?> type, final Class<?> handled) {
            return handled != null && (isNamed(handled)
                    || isWithinStateMachine(type) && isWithinStateMachine(handled));
        }

        private static boolean isWithinStateMachine(final Class<?> type) {
            return type.getDeclaringClass() != null
                    && TypedStateMachine.class.isAssignableFrom(type.getDeclaringClass());
        }

        private static CodecException conflict(final Class<?> type, final String other) {
            return new CodecException(type.getName()
                    + " was not sent, because members cannot distinguish it from " + other
                    + ", which has the same name; " + remedy(type));
        }

        private static String remedy(final Class<?> type) {
            return "if both classes are the same call, annotate this one with @StoredAs(\""
                    + StoredNames.of(type) + "\"); otherwise give it a different name with"
                    + " @StoredAs, and its own handler";
        }
    }
}
