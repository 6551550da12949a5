/**
 * Internal: starts, runs and shares media drivers, manages their files, and connects Aeron clients
 * to them.
 */
@Internal
package io.quorate.internal.aeron.driver;

import io.quorate.Internal;
