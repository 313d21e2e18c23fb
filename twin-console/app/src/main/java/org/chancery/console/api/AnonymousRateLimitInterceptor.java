package org.chancery.console.api;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.security.ClientNetwork;
import org.chancery.console.web.FeatureApi;
import org.chancery.http.RequestRateLimiter;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Applies a stricter {@link RequestRateLimiter} to anonymous requests for receipts, models and statements. These are expensive:
 * a receipt needs a proof, finding a later one reads the case's records, finding a model reads the deployments, and
 * lists of findings and downloads of notices can be long. The log's own files ({@code /checkpoint}, {@code /tile/**}) have only the general limit, so that
 * mirrors and witnesses can follow the log.
 */
@Component
class AnonymousRateLimitInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private final RequestRateLimiter limiter;
    private final List<FeatureApi> apis;

    AnonymousRateLimitInterceptor(RequestRateLimiter limiter, List<FeatureApi> apis) {
        this.apis = apis;
        this.limiter = limiter;
    }

    /** Thrown if the limit is exceeded; nothing was read. */
    static final class TooManyRequestsException extends RuntimeException {

        private final transient Duration retryAfter;

        private TooManyRequestsException(Duration retryAfter) {
            super("too many requests from one address");
            this.retryAfter = retryAfter;
        }

        /** Returns the whole seconds, at least one, until the next request is allowed. */
        long retryAfterSeconds() {
            return RequestRateLimiter.toSeconds(retryAfter);
        }
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this)
                .addPathPatterns(
                        "/api/receipts/**",
                        "/api/services/*/in-force",
                        "/models/*",
                        "/ledgers/*/models/*",
                        "/lawfulness/*",
                        "/transparency/*/*/list.csv",
                        "/transparency/notices/*/attachment",
                        "/api/ledger/lawfulness",
                        "/ledgers/*/receipts/*")
                .addPathPatterns(apis.stream()
                        .flatMap(api -> api.publicPaths().stream())
                        .filter(path -> path.startsWith("/api/"))
                        .toList());
    }

    /** @throws TooManyRequestsException if an anonymous client exceeds the rate limit */
    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (CurrentUser.find().isEmpty()) {
            limiter.tryAcquire(ClientNetwork.of(request.getRemoteAddr())).ifPresent(retryAfter -> {
                throw new TooManyRequestsException(retryAfter);
            });
        }
        return true;
    }
}
