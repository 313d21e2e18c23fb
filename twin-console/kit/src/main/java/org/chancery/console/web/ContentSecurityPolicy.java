package org.chancery.console.web;

import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Lets a controller loosen the policy of its response. By default, the policy allows nothing. */
public final class ContentSecurityPolicy {

    public static final String HEADER = "Content-Security-Policy";

    private ContentSecurityPolicy() {}

    /** Replaces the policy of the response to the current controller request. */
    public static void replace(String policy) {
        ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes())
                .getResponse()
                .setHeader(HEADER, policy);
    }
}
