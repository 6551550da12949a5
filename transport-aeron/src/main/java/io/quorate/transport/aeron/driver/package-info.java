/**
 * Internal: starts, runs and shares media drivers, manages their files, and connects Aeron clients
 * to them.
 */
@Internal
package io.quorate.transport.aeron.driver;

import io.quorate.Internal;
