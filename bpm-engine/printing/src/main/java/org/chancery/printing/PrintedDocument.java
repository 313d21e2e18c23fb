package org.chancery.printing;

import java.io.Serializable;

/**
 * A typeset document that is not signed yet.
 *
 * @param pdf PDF/A-3b (ISO 19005-3)
 * @param sealPicture a square PNG; empty if the job named no seal
 * @param sealArea where the seal belongs
 * @param previews a PNG of each of the first pages; only for a preview
 */
public record PrintedDocument(byte[] pdf, byte[] sealPicture, Area sealArea, byte[][] previews)
        implements Serializable {

    /**
     * A rectangle in points, from the lower left corner of a page.
     *
     * @param page starts at 0
     */
    public record Area(int page, float x, float y, float width, float height) implements Serializable {}
}
