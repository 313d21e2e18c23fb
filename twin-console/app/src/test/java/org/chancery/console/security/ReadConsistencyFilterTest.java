package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.console.shell.MessageBundles;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class ReadConsistencyFilterTest {

    /** Incremented on every read. */
    private final AtomicLong replayed = new AtomicLong();

    private final MockFilterChain chain = new MockFilterChain();

    private MockHttpServletResponse read(String after, Duration timeout) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/api/cases/1");
        request.addHeader("Chancery-After", after);
        MockHttpServletResponse response = new MockHttpServletResponse();
        MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));
        new ReadConsistencyFilter(
                        () -> new TreeMap<>(Map.of("main", 41L, "east", replayed.incrementAndGet())), texts, timeout)
                .doFilter(request, response, chain);
        return response;
    }

    @Test
    void readWaitsForItsEntriesAndReportsItsPosition() throws Exception {
        assertThat(read("40, 41, east=7", Duration.ofMinutes(1)).getHeader("Chancery-Shows"))
                .isEqualTo("east=7, main=41");
        assertThat(chain.getRequest()).isNotNull();
    }

    @Test
    void nothingOlderIsAnswered() throws Exception {
        assertThat(read("42, 3", Duration.ZERO).getStatus()).isEqualTo(503);
        assertThat(read("west=0", Duration.ZERO).getContentAsString()).contains("still catching up");
        assertThat(read("soon", Duration.ZERO).getStatus()).isEqualTo(400);
        assertThat(chain.getRequest()).isNull();
    }
}
