/** What all commands share: their base class, arguments, output, failures and exit codes. */
package io.quorate.server.cli;
