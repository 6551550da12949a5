/** The actions of operators: members, transfer, snapshot, backup, found, upgrade and skip. */
package io.quorate.server.admin;
