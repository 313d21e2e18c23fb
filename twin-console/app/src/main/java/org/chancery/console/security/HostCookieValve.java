package org.chancery.console.security;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.tomcat.util.http.Rfc6265CookieProcessor;
import org.springframework.web.util.WebUtils;

/**
 * Gives the session cookie the prefix {@code __Host-} on secure requests, so that neither a sibling domain nor a plain
 * HTTP response can plant one. Tomcat's own setting is one name for all requests, and browsers reject the prefix
 * without TLS.
 */
final class HostCookieValve extends ValveBase {

    private static final String SESSION = "JSESSIONID";

    private HostCookieValve() {
        super(true);
    }

    /** Returns the name under which a cookie is set and read for this request. */
    static String cookieName(String name, HttpServletRequest request) {
        return request.isSecure() ? "__Host-" + name : name;
    }

    static void install(Context context) {
        Rfc6265CookieProcessor cookies = new Rfc6265CookieProcessor() {
            @Override
            public String generateHeader(Cookie cookie, HttpServletRequest request) {
                String header = super.generateHeader(cookie, request);
                return cookie.getName().equals(SESSION) ? cookieName(header, request) : header;
            }
        };
        cookies.setSameSiteCookies("Lax");
        context.setCookieProcessor(cookies);
        context.setSessionCookiePath("/");
        context.getPipeline().addValve(new HostCookieValve());
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (request.isSecure()) {
            Cookie session = WebUtils.getCookie(request, cookieName(SESSION, request));
            request.setRequestedSessionId(session == null ? null : session.getValue());
            request.setRequestedSessionCookie(session != null);
        }
        getNext().invoke(request, response);
    }
}
