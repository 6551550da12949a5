package jobs;

import io.quorate.typed.Command;
import io.quorate.typed.Query;
import java.util.Optional;

/** What producers and workers send to the queue, and what they get back. */
final class Jobs {
    /** Adds a job; the reply is its id. */
    record Put(String text) implements Command<Long> {}

    /** Leases the oldest free job. If it is not done in time, another worker gets it. */
    record Take(String worker, long leaseMs) implements Command<Optional<Lease>> {}

    /** Removes a job; refused if that lease has ended. */
    record Done(Lease lease) implements Command<Void> {}

    /** How many jobs are not done. */
    record Count() implements Query<Long> {}

    /** Indexes the jobs' texts. With many jobs that takes seconds, and costs no election. */
    record IndexTexts() implements Command<Void> {}

    /** How many jobs have a text that matches a regular expression. It reads them all. */
    record Search(String pattern) implements Query<Long> {}

    /** A job in a worker's hands. Each lease has a higher token than all before it. */
    record Lease(long job, String text, long token) {}

    private Jobs() {
    }
}
