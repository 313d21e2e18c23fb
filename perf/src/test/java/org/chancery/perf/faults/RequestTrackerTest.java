package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestTrackerTest {

    private final RequestTracker requests = new RequestTracker(2);

    @Test
    void eachCountsOnceAndHasFailedAfterItsLastAttempt() {
        assertThat(requestWithResponses("success ok")).contains("ok");
        assertThat(requestWithResponses("rejected stopping", "success ok")).contains("ok");
        assertThat(requestWithResponses("rejected dead", "unknown silent", "success too late"))
                .isEmpty();

        assertThat(requests.failed()).isOne();
        assertThat(requests.toString()).startsWith("3 requests: 1 succeeded at once, 1 after a retry, 1 failed;");
    }

    private Optional<String> requestWithResponses(String... responses) {
        return requests.execute(Stream.of(responses).map(NodeResponse::parse).iterator()::next);
    }
}
