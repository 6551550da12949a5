/** The members of a cluster, their roles, and the results of changing them. */
package io.quorate.raft;
