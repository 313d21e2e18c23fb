package org.chancery.printing;

import java.io.Serializable;

/**
 * A page to typeset.
 *
 * @param html a {@linkplain PageTemplate#fill filled template}
 * @param qrCode the text of the element with the class {@code qr}; if empty, that element is removed
 * @param sealName the text around the seal; if empty, the result has no seal
 * @param preview whether the result has pictures of its pages, which then show the seal; otherwise a signature adds it
 * @param specimen whether each page and the seal are marked 示例 / SPECIMEN
 * @param warning shown in red above the content, such as that the document is revoked; may be empty
 */
public record PrintJob(
        String title, String html, String qrCode, String sealName, boolean preview, boolean specimen, String warning)
        implements Serializable {

    /** Omits the content, which may be personal. */
    @Override
    public String toString() {
        return "PrintJob[" + title + "]";
    }
}
