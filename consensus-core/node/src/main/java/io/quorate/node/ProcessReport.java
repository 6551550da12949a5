package io.quorate.node;

/**
 * What a bug report needs of a member's process. All parts are empty if the member is too old to
 * tell. Settings and log are those of {@code quorate node}; other programs keep their own.
 *
 * @param platform its JVM, operating system, processors and heap, in one line
 * @param settings the lines of its file, without the values of keys and other secrets
 * @param log      its newest log lines, oldest first
 */
public record ProcessReport(String platform, String settings, String log) {
}
