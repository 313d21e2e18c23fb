package org.chancery.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.console.shell.MessageBundles;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Each request starts the next one while it is still in progress, until one is rejected. */
class RequestsInProgressTest {

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));
    private final MockHttpServletResponse response = new MockHttpServletResponse();

    @Test
    void bodiesShareABudgetThatIsReleasedAfterwards() throws Exception {
        Filter filter = new RequestBodyFilter(96 << 20, texts, Set.of());
        int admitted = nest(filter, "[],".repeat(20_000));
        assertThat(admitted).isBetween(5, 20);
        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getHeader("Retry-After")).isNotNull();
        assertThat(nest(filter, "[],".repeat(20_000))).isEqualTo(admitted);
    }

    @Test
    void callerHasALimitedNumberOfThreads() throws Exception {
        Filter filter = new RateLimitFilter(
                request -> Optional.of("caller"),
                new RequestRateLimiter(100, 1, Clock.systemUTC()),
                3,
                Set.of(),
                texts);
        assertThat(List.of(nest(filter, ""), nest(filter, ""))).containsExactly(3, 3);
        assertThat(response.getStatus()).isEqualTo(429);
    }

    private int nest(Filter filter, String body) throws IOException, ServletException {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");
        request.setContent(body.getBytes(StandardCharsets.UTF_8));
        AtomicInteger admitted = new AtomicInteger();
        filter.doFilter(request, response, (in, out) -> admitted.set(1 + nest(filter, body)));
        return admitted.get();
    }
}
