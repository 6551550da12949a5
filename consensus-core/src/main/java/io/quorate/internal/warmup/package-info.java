/**
 * Runs the code of a failover before a process needs it. A member that has only followed has never
 * counted a vote or led, so its first election would wait for the class loader and the interpreter.
 */
package io.quorate.internal.warmup;
