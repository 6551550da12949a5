/** Directories of members as released formats have them, and the test that opens each of them. */
package io.quorate.golden;
