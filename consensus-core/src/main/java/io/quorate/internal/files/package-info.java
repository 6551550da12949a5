/** Durable changes of files, the reading of text files, and messages about their errors. */
package io.quorate.internal.files;
