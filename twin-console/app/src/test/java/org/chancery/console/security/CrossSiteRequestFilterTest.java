package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.FeatureApi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class CrossSiteRequestFilterTest {

    private static final String TASK = "/engine-rest/task/t1/complete";
    private static final String DEPLOYMENT = "/engine-rest/deployment/create";

    private final CrossSiteRequestFilter filter = new CrossSiteRequestFilter(
            new MessageBundles(List.of("org.chancery.console.messages")),
            List.of(new FeatureApi("/graph", List.of(), List.of(MediaType.valueOf("application/*+json")))));

    @Test
    void programsAndTheConsoleItselfPass() throws Exception {
        assertThat(status(request("GET", "/api/cases/1"))).isEqualTo(200);
        assertThat(status(json("POST", TASK))).isEqualTo(200);
        assertThat(status(with(json("POST", TASK), "Sec-Fetch-Site", "same-origin")))
                .isEqualTo(200);
        assertThat(status(with(request("GET", "/api/cases/1"), "Sec-Fetch-Site", "none")))
                .isEqualTo(200);
        assertThat(status(with(json("POST", TASK), "Origin", "https://office.example:8443")))
                .isEqualTo(200);
        assertThat(status(request("DELETE", "/engine-rest/deployment/d1"))).isEqualTo(200);
    }

    @Test
    void crossSiteRequestsAreRejectedWithAMessage() throws Exception {
        for (String site : List.of("cross-site", "same-site", "")) {
            assertThat(status(with(json("POST", TASK), "Sec-Fetch-Site", site))).isEqualTo(403);
        }
        for (String origin : List.of("https://evil.example", "null", "https://office.example", "not an origin")) {
            assertThat(status(with(json("POST", TASK), "Origin", origin)))
                    .as(origin)
                    .isEqualTo(403);
        }
        MockHttpServletResponse response =
                runFilter(with(request("GET", "/api/cases/1"), "Sec-Fetch-Site", "cross-site"));
        assertThat(response.getStatus()).isEqualTo(403);
        assertThat(response.getContentAsString()).contains("cross-site").contains("\"foreign\"");
        assertThat(response.getContentType()).startsWith("application/problem+json");
    }

    @Test
    void publicResourcesMayBeLinkedFromAnywhere() throws Exception {
        for (String address : List.of("/api/receipts/3", "/api/receipts/3/later", "/api/ledger/status")) {
            assertThat(status(with(request("GET", address), "Sec-Fetch-Site", "cross-site")))
                    .as(address)
                    .isEqualTo(200);
            assertThat(status(with(json("POST", address), "Sec-Fetch-Site", "cross-site")))
                    .as(address)
                    .isEqualTo(403);
        }
        for (String address :
                List.of("/api/cases/1/receipts", "/api/receipts/3/later/x", "/engine-rest/api/receipts/3")) {
            assertThat(status(with(request("GET", address), "Sec-Fetch-Site", "cross-site")))
                    .as(address)
                    .isEqualTo(403);
        }
    }

    @Test
    void writesAreJsonButForTheDeployment() throws Exception {
        for (String type :
                List.of("text/plain", "application/x-www-form-urlencoded", "multipart/form-data", "nonsense")) {
            MockHttpServletRequest request = request("POST", TASK);
            request.setContentType(type);
            assertThat(status(request)).as(type).isEqualTo(415);
        }
        assertThat(status(request("POST", TASK))).isEqualTo(415);
        MockHttpServletRequest unlock = request("POST", "/engine-rest/external-task/1/unlock");
        assertThat(status(unlock)).isEqualTo(200);
        unlock.addHeader("Origin", "https://elsewhere.example");
        assertThat(status(unlock)).isEqualTo(403);
        MockHttpServletRequest charset = request("PUT", TASK);
        charset.setContentType("application/json;charset=UTF-8");
        assertThat(status(charset)).isEqualTo(200);
        MockHttpServletRequest files = request("POST", DEPLOYMENT);
        files.setContentType("multipart/form-data; boundary=b");
        assertThat(status(files)).isEqualTo(200);
        files.addHeader("Sec-Fetch-Site", "cross-site");
        assertThat(status(files)).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "/graph, application/ld+json, 200",
        "/graph/a, application/merge-patch+json, 200",
        "/graph/a, text/plain, 415",
        "/graph/a, , 415",
        "/graphs, application/ld+json, 415"
    })
    void featureAcceptsItsOwnMediaTypesBelowItsOwnRoot(String path, String type, int expected) throws Exception {
        MockHttpServletRequest request = request("POST", path);
        request.setContentType(type);

        assertThat(status(request)).isEqualTo(expected);
        assertThat(status(with(request, "Sec-Fetch-Site", "cross-site"))).isEqualTo(403);
    }

    private static MockHttpServletRequest request(String method, String path) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.addHeader("Host", "office.example:8443");
        request.addPreferredLocale(Locale.ENGLISH);
        return request;
    }

    private static MockHttpServletRequest json(String method, String path) {
        MockHttpServletRequest request = request(method, path);
        request.setContentType("application/json");
        return request;
    }

    private static MockHttpServletRequest with(MockHttpServletRequest request, String header, String value) {
        request.addHeader(header, value);
        return request;
    }

    private int status(MockHttpServletRequest request) throws Exception {
        return runFilter(request).getStatus();
    }

    /** Returns the filter's response, asserting that the chain was invoked exactly when the status is 200. */
    private MockHttpServletResponse runFilter(MockHttpServletRequest request) throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        MockFilterChain chain = new MockFilterChain();
        filter.doFilter(request, response, chain);
        assertThat(chain.getRequest() != null).isEqualTo(response.getStatus() == 200);
        return response;
    }
}
