/**
 * Keys, the lists of keys that a member or a client trusts, and the rights of their holders; see
 * docs/operate/security.md. A {@link io.quorate.security.Keyring} has all that one process needs.
 *
 * <p>A list has no secrets, so one file can go to all members. Each key in it names its kind, so
 * that certificates of an authority can be added as another kind. Neither lists nor modes are in
 * the log: no command can lock the operators out, and a restart with other files undoes a mistake.
 */
package io.quorate.security;
