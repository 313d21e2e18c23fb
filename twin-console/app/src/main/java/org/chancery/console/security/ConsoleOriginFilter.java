package org.chancery.console.security;

import com.vaadin.flow.shared.ApplicationConstants;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.chancery.console.shell.MessageBundles;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Lets other sites link to the console and nothing else. This covers the requests that have no CSRF token: signing in,
 * which must work after the session of the login page has ended, and opening a page or its push connection.
 */
final class ConsoleOriginFilter extends OncePerRequestFilter {

    private final MessageBundles texts;

    ConsoleOriginFilter(MessageBundles texts) {
        this.texts = texts;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        boolean read = Set.of("GET", "HEAD").contains(request.getMethod());
        String type = request.getParameter(ApplicationConstants.REQUEST_TYPE_PARAMETER);
        boolean link = read && type == null && !"websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
        if (!link && CrossSiteRequestFilter.isCrossSite(request)) {
            ApiAuthenticationEntryPoint.reject(request, response, texts, 403, "foreign");
        } else if (!read && "close".equals(request.getParameter("X-Atmosphere-Transport"))) {
            response.setStatus(HttpServletResponse.SC_NO_CONTENT); // the browser also closes the connection itself
        } else if (isMalformed(request, read, type)) {
            ApiAuthenticationEntryPoint.reject(request, response, texts, 400, "malformed");
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Vaadin's client sends nothing over a push connection, and Vaadin fails on a page id that is not a number. */
    private static boolean isMalformed(HttpServletRequest request, boolean read, String type) {
        String page = request.getParameter(ApplicationConstants.UI_ID_PARAMETER);
        return !read && ApplicationConstants.REQUEST_TYPE_PUSH.equals(type)
                || page != null && !page.matches("\\d{1,9}");
    }
}
