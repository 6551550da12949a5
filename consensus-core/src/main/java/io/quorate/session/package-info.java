/** The limits of the sessions by which a cluster executes each command exactly once. */
package io.quorate.session;
