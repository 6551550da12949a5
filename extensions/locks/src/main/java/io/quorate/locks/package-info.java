/**
 * Sessions, locks, leadership and watches. Clients begin with {@link io.quorate.locks.Session} and
 * {@link io.quorate.locks.Store}; members run a {@link io.quorate.locks.Coordinator}.
 * docs/embed/locks.md is the guide.
 *
 * <p>The client's logic has no thread and never blocks: {@code SessionKeepAlive},
 * {@code LockRequest}, {@code LeadershipCampaign}, {@code KeyChangePoller} and
 * {@code LockHolderWatch} react to answers and timers, under the monitor of their
 * {@code CoordinatorConnection}. So a simulation runs them in virtual time.
 *
 * <p>Nothing is pushed to clients. They ask what follows the state they know, and the member holds
 * the query until there is something to tell. A lost message or a new leader then needs no case of
 * its own, and a member keeps nothing for a slow client.
 */
package io.quorate.locks;
