/** The metrics of a member as Micrometer's meters. */
package io.quorate.micrometer;
