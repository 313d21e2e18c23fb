package org.chancery.console.api;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.chancery.console.access.SignedIn;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Applies {@link StrangersPace} to anonymous requests for receipts, models and statements. These are expensive: a
 * receipt needs a proof, finding a later one reads the case's records, finding a model reads the deployments, and lists
 * of findings can be long. The log's own files ({@code /checkpoint}, {@code /tile/**}) are not limited, so that mirrors
 * and witnesses can follow the log.
 */
@Component
class StrangersLimit implements HandlerInterceptor, WebMvcConfigurer {

    private final StrangersPace pace;

    StrangersLimit(StrangersPace pace) {
        this.pace = pace;
    }

    /** Thrown if the limit is exceeded; nothing was read. */
    static final class TooMany extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Duration wait;

        private TooMany(Duration wait) {
            super("too many requests from one address");
            this.wait = wait;
        }

        /** Returns the whole seconds, at least one, until the next request is allowed. */
        long seconds() {
            return Math.max(1, wait.plusSeconds(1).minusNanos(1).toSeconds());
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
                        "/api/ledger/lawfulness",
                        "/ledgers/*/receipts/*");
    }

    /** @throws TooMany if an anonymous client exceeds the rate limit */
    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (SignedIn.find().isEmpty()) {
            pace.ask(request.getRemoteAddr()).ifPresent(wait -> {
                throw new TooMany(wait);
            });
        }
        return true;
    }
}
