/** Turns runs into figures, and figures into tables and pictures. */
package io.quorate.results.view;
