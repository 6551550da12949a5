/** The verbs for Quorate's authors. Nothing that users run depends on them. */
package io.quorate.tools;
