/**
 * The commands of {@code quorate}, and the process of a member. The actions of
 * {@code quorate client} are in {@code store}, {@code locks}, {@code status} and {@code admin},
 * which build on {@code client} and {@code cli}.
 */
package io.quorate.server;
