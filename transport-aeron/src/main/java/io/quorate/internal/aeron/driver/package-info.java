/**
 * Starts, runs and shares media drivers, manages their files, and connects Aeron clients
 * to them.
 */
package io.quorate.internal.aeron.driver;
