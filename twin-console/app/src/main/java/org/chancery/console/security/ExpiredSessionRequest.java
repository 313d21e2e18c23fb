package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.springframework.http.HttpHeaders;

/**
 * Wraps a late request, such as a push request, from a page whose session has ended. If it creates a session, the
 * cookie is suppressed: it could arrive after the next page's cookie and make that page lose its session.
 */
final class ExpiredSessionRequest extends HttpServletRequestWrapper {

    private final HttpServletResponse response;

    ExpiredSessionRequest(HttpServletRequest request, HttpServletResponse response) {
        super(request);
        this.response = response;
    }

    static boolean matches(HttpServletRequest request) {
        return request.getRequestedSessionId() != null && request.getSession(false) == null;
    }

    @Override
    public HttpSession getSession() {
        return getSession(true);
    }

    @Override
    public HttpSession getSession(boolean create) {
        HttpSession session = super.getSession(create);
        if (create) {
            response.setHeader(HttpHeaders.SET_COOKIE, null); // null removes the header (Servlet 6.1)
        }
        return session;
    }
}
