/** Copies runs into the repository, and writes their figures into the manual. */
package io.quorate.tools.publish;
