package org.chancery;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.http.ForwardedActorFilter;

/** Wraps the engine's REST filter, so that each request runs as its authenticated user. */
record ActorContextFilter(Filter delegate) implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        // Spring's firewall rejects a header when it is read. Inside the engine, that would count as a server error.
        HttpServletRequest http = (HttpServletRequest) request;
        Collections.list(http.getHeaderNames()).forEach(name -> Collections.list(http.getHeaders(name)));
        try {
            ActorContext.runAs(
                    ForwardedActorFilter.findActor(request).orElseThrow(),
                    () -> invokeDelegate(request, response, chain));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (UncheckedServletException e) {
            throw e.cause;
        }
    }

    private void invokeDelegate(ServletRequest request, ServletResponse response, FilterChain chain) {
        try {
            delegate.doFilter(request, response, chain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ServletException e) {
            throw new UncheckedServletException(e);
        }
    }

    /** Carries a checked servlet exception out of a lambda. */
    private static final class UncheckedServletException extends RuntimeException {
        private final ServletException cause;

        UncheckedServletException(ServletException cause) {
            super(cause);
            this.cause = cause;
        }
    }
}
