package org.chancery.console.print;

import java.util.Locale;
import org.chancery.engine.api.document.DocumentService;
import org.springframework.http.MediaType;

/** A format in which a document can be downloaded. */
public enum FileFormat {
    PDF(DocumentService.Type.PDF),
    /** GB/T 33190. It exists only with a seal. */
    OFD(DocumentService.Type.OFD);

    private final DocumentService.Type type;

    FileFormat(DocumentService.Type type) {
        this.type = type;
    }

    /** @throws IllegalArgumentException for any other extension */
    public static FileFormat of(String extension) {
        return valueOf(extension.toUpperCase(Locale.ROOT));
    }

    /** Returns a file's name with this format's extension. */
    public String fileName(String base) {
        return base + "." + type.extension();
    }

    MediaType mediaType() {
        return MediaType.parseMediaType(type.mediaType());
    }
}
