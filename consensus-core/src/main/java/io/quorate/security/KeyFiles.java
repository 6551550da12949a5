package io.quorate.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.files.TextFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;

/** Reads and writes the files of keys, and refuses those that are open to everybody. */
final class KeyFiles {
    private KeyFiles() {
    }

    static String readSecret(final Path file) {
        final String otherwise = "is a private key that everybody may read or write; run chmod 600"
                + " on it (in Kubernetes, give the Secret's volume defaultMode: 0440 and the pod an"
                + " fsGroup), and generate a new key if others have seen this one";
        return requireText(file, read(file, Set.of(OTHERS_READ, OTHERS_WRITE), otherwise));
    }

    static String requireText(final Path file, final String text) {
        try {
            return TextFiles.requireText(file, text);
        } catch (final IOException e) {
            throw new KeyException(e.getMessage(), e);
        }
    }

    /** Accepts lines that are not UTF-8, so that they cannot stop the withdrawal of a key. */
    static String readList(final Path file) {
        return read(file, Set.of(OTHERS_WRITE),
                "is a list of keys that everybody may write; run chmod o-w on it");
    }

    private static String read(final Path file, final Set<PosixFilePermission> forbidden,
            final String otherwise) {
        if (file.toString().contains(KeyTextFormat.PRIVATE)) {
            throw new KeyException("a private key was given instead of a file name; give the path"
                    + " of the key's file");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new KeyException(file + " is not a key file, because it is not a regular file;"
                    + " give the path of a key file");
        }
        try {
            final String text = TextFiles.readLeniently(file);
            if (hasPermissions(file)
                    && !Collections.disjoint(Files.getPosixFilePermissions(file), forbidden)) {
                throw new KeyException(file + " " + otherwise);
            }
            return text;
        } catch (final IOException e) {
            throw new KeyException(FileErrorMessages.describe(e), e);
        }
    }

    /**
     * Writes a secret to a new file that has owner-only permissions from its creation, so that
     * nobody else can ever open it.
     */
    static void writeSecret(final Path file, final String text) {
        final FileAttribute<?>[] ownerOnly = !hasPermissions(file) ? new FileAttribute<?>[0]
                : new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(Set.of(OWNER_READ, OWNER_WRITE))};
        try (FileChannel channel = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), ownerOnly)) {
            final ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        } catch (final FileAlreadyExistsException e) {
            throw new KeyException(file + " exists, and a key is never overwritten; choose a new"
                    + " file name", e);
        } catch (final IOException e) {
            throw new KeyException(FileErrorMessages.describe(FileErrorMessages.naming(file, e))
                    + "; choose a file that this user can create", e);
        }
    }

    private static boolean hasPermissions(final Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
