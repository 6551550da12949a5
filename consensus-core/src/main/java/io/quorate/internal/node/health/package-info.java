/** Judges and reports a member's health, and keeps leadership with healthy members. */
package io.quorate.internal.node.health;
