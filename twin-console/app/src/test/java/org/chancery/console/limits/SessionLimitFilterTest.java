package org.chancery.console.limits;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpSession;
import java.util.List;
import org.chancery.console.shell.MessageBundles;
import org.chancery.http.HttpLimitProperties;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class SessionLimitFilterTest {

    private final SessionLimitFilter filter = new SessionLimitFilter(
            Binder.get(new MockEnvironment()).bindOrCreate("chancery.http", HttpLimitProperties.class),
            new MessageBundles(List.of("org.chancery.console.messages")));

    @Test
    void requestThatLosesItsSessionMayBeRetried() throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest();
        MockHttpServletResponse response = new MockHttpServletResponse();
        HttpSession session = request.getSession();
        filter.doFilter(request, response, (in, out) -> {
            session.invalidate();
            session.getAttribute("page");
        });
        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getHeader("Retry-After")).isNotNull();
    }
}
