/** Decides who may connect, and what each caller may ask for. */
package io.quorate.internal.node.access;
