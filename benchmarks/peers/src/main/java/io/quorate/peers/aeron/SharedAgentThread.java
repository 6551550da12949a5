package io.quorate.peers.aeron;

import io.aeron.driver.MediaDriver;
import java.util.Arrays;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs a media driver, and the archives and consensus modules of the members on it, on one thread,
 * which yields. An agent that waits for another one has this as its idle strategy, and so runs all
 * those that are not in the middle of their own cycle.
 */
final class SharedAgentThread implements IdleStrategy, Runnable {
    private static final int DRIVER = 0;

    private final AeronThreadingLayout layout;
    private final Thread thread;
    private volatile Entry[] entries;                    // replaced when an agent is added
    private volatile boolean isStopped;

    /** An agent, and whether it is in the middle of its cycle. */
    private static final class Entry {
        private final AgentInvoker agent;
        private boolean isRunning;

        Entry(final AgentInvoker agent) {
            this.agent = agent;
        }
    }

    /** Starts a thread that runs the driver as the layout says. */
    SharedAgentThread(final MediaDriver driver, final AeronThreadingLayout layout,
            final String name) {
        this.layout = layout;
        entries = new Entry[] {new Entry(driver.sharedAgentInvoker())};
        thread = new Thread(this, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Adds a started agent to the thread. One thread at a time may call this. */
    void add(final AgentInvoker agent) {
        final Entry[] more = Arrays.copyOf(entries, entries.length + 1);
        more[more.length - 1] = new Entry(agent);
        entries = more;
    }

    /** Returns an invoker with which a waiting Aeron client keeps this thread's agents running. */
    AgentInvoker invoker() {
        final AgentInvoker invoker = new AgentInvoker(error -> {}, null, new Agent() {
            @Override
            public int doWork() {
                return runAgents();
            }

            @Override
            public String roleName() {
                return "duty-cycle";
            }
        });
        invoker.start();
        return invoker;
    }

    /** Runs the agents until {@link #stop}. */
    @Override
    public void run() {
        while (!isStopped) {
            idle(0);
        }
    }

    /** Ends the thread; the agents run no more. */
    void stop() {
        isStopped = true;
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs each agent once. Does nothing unless called on the shared thread. */
    private int runAgents() {
        if (Thread.currentThread() != thread) {
            return 0;
        }
        int work = 0;
        final Entry[] all = entries;
        for (int i = 0; i < all.length; i++) {
            if (!all[i].isRunning) {
                all[i].isRunning = true;
                work += i == DRIVER ? layout.runDriver(all[i].agent) : all[i].agent.invoke();
                all[i].isRunning = false;
            }
        }
        return work;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck")     // others need the core
    public void idle(final int workCount) {
        if (workCount + runAgents() == 0) {
            Thread.yield();
        }
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        // no state between two cycles
    }
}
