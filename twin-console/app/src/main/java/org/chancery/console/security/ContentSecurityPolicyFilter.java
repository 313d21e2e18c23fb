package org.chancery.console.security;

import com.vaadin.flow.server.communication.IndexHtmlResponse;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;
import org.chancery.console.web.ContentSecurityPolicy;
import org.springframework.web.filter.OncePerRequestFilter;

/** Gives every response a policy that allows nothing. Console pages and displayed documents replace it. */
public final class ContentSecurityPolicyFilter extends OncePerRequestFilter {

    private static final String HEADER = ContentSecurityPolicy.HEADER;
    private static final String STRICT =
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** Vaadin's client evaluates the expressions that the server sends, and its components add inline styles. */
    private static final String PAGE = "default-src 'self'; script-src 'self' 'nonce-%s' 'unsafe-eval';"
            + " style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; connect-src 'self';"
            + " object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        // a web worker, such as the map's, runs under the policy of its own script
        boolean bundle = request.getServletPath().startsWith("/VAADIN/build/");
        response.setHeader(HEADER, bundle ? STRICT + "; script-src 'self'; connect-src 'self'" : STRICT);
        chain.doFilter(request, response);
    }

    /** Allows the inline scripts that start Vaadin's client, and no others. */
    static void applyPagePolicy(IndexHtmlResponse page) {
        String nonce = UUID.randomUUID().toString();
        page.getDocument().getElementsByTag("script").attr("nonce", nonce);
        page.getVaadinResponse().setHeader(HEADER, PAGE.formatted(nonce));
    }
}
