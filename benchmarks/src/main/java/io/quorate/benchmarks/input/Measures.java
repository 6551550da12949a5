package io.quorate.benchmarks.input;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares what the commands must know about a benchmark, beyond JMH's annotations. A method adds
 * to the declaration of its class, and a class to that of its superclass; see {@link Declaration}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Measures {
    /** Further facts, each of which holds or not. */
    enum Trait {
        /** It stops the leader, so the failure detector decides its result. */
        STOPS_LEADER,
        /** It stops a follower. */
        STOPS_FOLLOWER,
        /** It starts a further member, which then joins. */
        ADDS_MEMBER,
        /** A call completes as many operations as JMH counts for it, so a plan may lower that. */
        COUNTS_PER_CALL
    }

    Members members() default Members.UNKNOWN;

    Trait[] traits() default {};

    /** The time of its trials that is its result, such as {@code failover}. */
    String headline() default "";

    /** The name under which it records the latencies that belong to its rate. */
    String histogram() default "";

    /** About how long a trial takes on two cores, with its untimed steps; 0 for a short one. */
    double trialSeconds() default 0;

    /** Why it cannot use {@code --hosts}, although its members are processes. */
    String notOnHosts() default "";

    /** The parameters on which its timed part does not depend. */
    String[] ignores() default {};

    /** Its defaults of the members' settings, such as {@code heartbeat=10ms}. */
    String[] settings() default {};

    /** Ranges that replace the usual ones: {@code window=1..64}, {@code n=1..} or {@code a=x|y}. */
    String[] ranges() default {};
}
