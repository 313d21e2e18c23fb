package org.chancery.console.delivery;

import org.chancery.engine.api.EngineException;
import org.jsoup.nodes.Document;

/**
 * Typesets a short HTML page as PDF, in the font families {@code Liberation Sans} and {@code Noto Sans CJK SC}. It
 * never fetches external resources. Thread-safe.
 */
public interface PdfTypesetter {

    /** @throws EngineException.NotPermitted if the node has no Chinese font, or is busy with other pages */
    byte[] render(Document page) throws InterruptedException;
}
