package org.chancery.http;

import static org.chancery.console.security.ApiAuthenticationEntryPoint.reject;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.console.shell.MessageBundles;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/** Limits the rate of each caller's requests, and how many of them are in progress. Responds with 429 beyond that. */
final class RateLimitFilter extends OncePerRequestFilter {

    private final Function<HttpServletRequest, Optional<String>> callers;
    private final RequestRateLimiter rate;
    private final ResourceQuota inProgress;
    private final Set<String> exemptAddresses;
    private final MessageBundles texts;

    /** @param callers identifies the caller; empty if this filter does not apply */
    RateLimitFilter(
            Function<HttpServletRequest, Optional<String>> callers,
            RequestRateLimiter rate,
            int concurrent,
            Set<String> exemptAddresses,
            MessageBundles texts) {
        this.callers = callers;
        this.rate = rate;
        this.inProgress = new ResourceQuota(Long.MAX_VALUE, concurrent);
        this.exemptAddresses = exemptAddresses;
        this.texts = texts;
    }

    /** A forwarded request was counted by the node that received it. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return exemptAddresses.contains(request.getRemoteAddr())
                || ForwardedActorFilter.isForwarded(request)
                || callers.apply(request).isEmpty();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String caller = callers.apply(request).orElseThrow();
        Optional<Duration> wait = rate.tryAcquire(caller);
        if (wait.isPresent() || !inProgress.tryAcquire(caller, 1)) {
            String seconds = String.valueOf(RequestRateLimiter.toSeconds(wait.orElse(Duration.ZERO)));
            response.setHeader(HttpHeaders.RETRY_AFTER, seconds);
            reject(request, response, texts, 429, "too-many-requests", seconds);
            return;
        }
        try {
            chain.doFilter(request, response);
        } finally {
            inProgress.release(caller, 1);
        }
    }
}
