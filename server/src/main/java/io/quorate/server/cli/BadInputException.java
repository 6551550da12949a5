package io.quorate.server.cli;

/** The arguments are wrong. The message is one sentence: what is wrong, and what to do. */
public final class BadInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BadInputException(final String sentence) {
        super(sentence);
    }

    public BadInputException(final String sentence, final Throwable cause) {
        super(sentence, cause);
    }
}
