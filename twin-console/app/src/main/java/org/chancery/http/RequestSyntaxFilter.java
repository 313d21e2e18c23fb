package org.chancery.http;

import static org.chancery.console.security.ApiAuthenticationEntryPoint.reject;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.chancery.console.shell.MessageBundles;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Guards what the container parses before authentication, whenever a filter asks for a parameter. Forms have the
 * container's size limit. Multipart bodies would be written to disk, so only the engine's servlet, which parses them
 * itself, may receive one.
 */
final class RequestSyntaxFilter extends OncePerRequestFilter {

    private final MessageBundles texts;

    RequestSyntaxFilter(MessageBundles texts) {
        this.texts = texts;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String type = Objects.toString(request.getContentType(), "").strip().toLowerCase(Locale.ROOT);
        // browsers send Vaadin's heartbeat with this type
        boolean heartbeat =
                type.equals("null") && request.getServletPath().equals("/") && request.getContentLengthLong() == 0;
        if (!heartbeat && !isConcrete(type)
                || type.startsWith("multipart/") && !request.getServletPath().equals("/engine-rest")) {
            reject(request, response, texts, 415, "json-only");
            return;
        }
        if (request.getServletPath().startsWith("/actuator") && !hasValidAccept(request)) {
            reject(request, response, texts, 400, "malformed");
            return;
        }
        try {
            chain.doFilter(request, response);
        } catch (InvalidParameterException e) {
            reject(request, response, texts, e.getErrorCode(), "malformed");
        }
    }

    /** Libraries fail on a wildcard or an unknown character set. */
    private static boolean isConcrete(String type) {
        try {
            return type.isEmpty() || MediaType.parseMediaType(type).isConcrete();
        } catch (InvalidMediaTypeException e) {
            return false;
        }
    }

    /** The actuator parses this header itself, and fails on elements that other endpoints ignore. */
    private static boolean hasValidAccept(HttpServletRequest request) {
        try {
            for (String header : Collections.list(request.getHeaders(HttpHeaders.ACCEPT))) {
                MimeTypeUtils.tokenize(header).forEach(MimeTypeUtils::parseMimeType);
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
