package org.chancery.console.page;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** The application's address, for links that leave the browser. */
public final class PublicAddress {

    private PublicAddress() {}

    /** Returns the configured address, or else the one that the request used, with a final slash. */
    public static String of(Environment settings, HttpServletRequest request) {
        String configured = settings.getProperty("chancery.mail.console", "");
        return (configured.isBlank()
                        ? ServletUriComponentsBuilder.fromContextPath(request).toUriString()
                        : configured.replaceAll("/+$", ""))
                + "/";
    }
}
