package org.chancery.console.print;

import org.chancery.engine.api.Actor;
import org.chancery.printing.PrintedDocument;

/** Signs printed documents with a department's key. Without such a bean, documents have no seal. Thread-safe. */
public interface DocumentSealer {

    /** Returns whether the feature is enabled, and has a key for this format. */
    boolean canSeal(String department, FileFormat format);

    /**
     * Returns the signed file.
     *
     * @param downloader whose allowance it uses
     * @throws EngineException if it gets no time stamp or receipt
     */
    byte[] seal(Actor downloader, Printout printout, PrintedDocument document, FileFormat format);
}
