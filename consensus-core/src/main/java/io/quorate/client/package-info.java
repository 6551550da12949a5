/**
 * The client of a cluster, over a network or in the members' own process.
 *
 * <p>Users need {@link io.quorate.client.QuorateClient}, which any thread may call, its
 * {@link io.quorate.client.ClientBuilder}, and the exceptions. Behind it a
 * {@link io.quorate.client.ClusterConnection} runs on one thread: it finds the leader, keeps a
 * session, and resends what was lost, so that each command is executed once. It sends and receives
 * through a {@link io.quorate.client.Channel}, and {@code MemberTable} chooses whom it asks.
 *
 * <p>A client sends all due commands in one message, and a member answers a client once per cycle:
 * at 32 bytes a command takes 40 bytes each way. An answer names the leader, and the client
 * switches to it.
 *
 * <p>A client asks each member for the members every 2 s ({@code MemberListPoller}). So it learns
 * of new and moved ones, and its connections stay open: opening an Aeron connection takes about 13
 * ms, which would delay the first command after a failover. Clients that live for less than 100 ms
 * connect only to the members that they need.
 */
package io.quorate.client;
