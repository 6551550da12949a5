/** The actions of operators: members, transfer, snapshot, backup, found, upgrade and skip. */
@Internal
package io.quorate.server.admin;

import io.quorate.Internal;
