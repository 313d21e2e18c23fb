package org.chancery.ledger;

import java.nio.file.FileSystemException;
import java.util.Locale;
import java.util.Objects;
import java.util.ResourceBundle;

/** Describes failed file operations in plain words. The JDK often gives the reason only in the exception's type. */
public final class FileErrorMessages {

    private FileErrorMessages() {}

    /** Returns the file's name, if the exception has one, and the reason in English. */
    public static String describe(Throwable failure) {
        return failure instanceof FileSystemException file
                ? file.getMessage() + (file.getReason() == null ? ": " + reason(file, Locale.ENGLISH) : "")
                : reason(failure, Locale.ENGLISH);
    }

    /** Returns the reason, in Chinese or otherwise English. Uncommon reasons are in the operating system's words. */
    public static String reason(Throwable failure, Locale locale) {
        ResourceBundle reasons = ResourceBundle.getBundle(
                "org.chancery.ledger.file-errors",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        String type = failure.getClass().getSimpleName();
        String detail = failure instanceof FileSystemException file ? file.getReason() : failure.getMessage();
        return reasons.containsKey(type) ? reasons.getString(type) : Objects.requireNonNullElse(detail, type);
    }
}
