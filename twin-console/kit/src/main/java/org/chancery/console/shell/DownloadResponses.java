package org.chancery.console.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

/** Creates HTTP responses that the browser saves as a file. File names must be ASCII. */
public final class DownloadResponses {

    private DownloadResponses() {}

    public static ResponseEntity<byte[]> of(String name, MediaType type, byte[] content) {
        ContentDisposition disposition =
                ContentDisposition.attachment().filename(name).build();
        return ResponseEntity.ok()
                .contentType(type)
                .header(HttpHeaders.CONTENT_DISPOSITION, disposition.toString())
                .body(content);
    }

    public static ResponseEntity<byte[]> text(String name, String text) {
        return of(name, new MediaType(MediaType.TEXT_PLAIN, UTF_8), text.getBytes(UTF_8));
    }
}
