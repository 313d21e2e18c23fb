package org.chancery.console.access;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.springframework.http.HttpHeaders;

/**
 * A request that a page of a session which has ended still sends, such as for pushes. If it is given a new session, the
 * browser is not told: that cookie could arrive after the next page's, which would find its own session gone.
 */
final class Straggler extends HttpServletRequestWrapper {

    private final HttpServletResponse response;

    Straggler(HttpServletRequest request, HttpServletResponse response) {
        super(request);
        this.response = response;
    }

    static boolean is(HttpServletRequest request) {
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
            response.setHeader(HttpHeaders.SET_COOKIE, null); // takes it out (Servlet 6.1)
        }
        return session;
    }
}
